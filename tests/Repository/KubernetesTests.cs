using k8s;
using k8s.Models;

namespace WalSweep.Tests.Repository;

/// <summary>Kubernetes can read our job, and the job agrees with the program.</summary>
public sealed class KubernetesTests
{
    /// <summary>Strict: a field that Kubernetes does not have is an error.</summary>
    private static V1JobSpec Job => KubernetesYaml.Deserialize<V1Job>(Golden.Read("cluster/kubernetes.yaml"), strict: true).Spec;

    [Fact]
    [Heavy]
    public void Each_job_index_runs_its_own_shard()
    {
        var job = Job;
        string[] arguments =
        [
            .. job.Template.Spec.Containers.Single().Args.Select(argument =>
                argument.Replace("$(JOB_COMPLETION_INDEX)", "7", StringComparison.Ordinal)),
        ];
        var call = CommandCall.Read(CommandLine.Build(new Streams(TextWriter.Null, TextWriter.Null, false, false, 120, true)), arguments);
        Assert.Empty(call.Errors);
        Assert.Equal(("Indexed", "Never"), (job.CompletionMode, job.Template.Spec.RestartPolicy));
        Assert.Equal(new Shard(7, job.Completions!.Value), call.GetValue<Shard?>("--shard"));
    }

    /// <summary>The controls of kubernetes.io/docs/concepts/security/pod-security-standards that need a setting.</summary>
    [Fact]
    public void The_pods_meet_the_restricted_security_standard()
    {
        var pod = Job.Template.Spec;
        var container = pod.Containers.Single().SecurityContext;
        Assert.True(pod.SecurityContext.RunAsNonRoot);
        Assert.True(pod.SecurityContext.RunAsUser > 0);
        Assert.Equal("RuntimeDefault", pod.SecurityContext.SeccompProfile.Type);
        Assert.False(container.AllowPrivilegeEscalation);
        Assert.Equal(["ALL"], container.Capabilities.Drop);
        Assert.Null(container.Capabilities.Add);
        Assert.All(pod.Volumes, volume => Assert.NotNull(volume.PersistentVolumeClaim));
    }

    [Fact]
    public void The_job_retries_interruptions_but_not_permanent_errors()
    {
        var codes = Job.PodFailurePolicy.Rules.Where(rule => rule.OnExitCodes is not null).ToDictionary(
            rule => rule.Action, rule => rule.OnExitCodes.Values);
        Assert.Equal([ExitCode.Interrupted], codes["Ignore"]);
        Assert.Equal([ExitCode.Usage, ExitCode.Unequal, ExitCode.OtherSweep], codes["FailIndex"]);
    }
}
