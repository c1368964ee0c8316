#!/bin/bash
# Runs a sweep on a Slurm cluster. Each task of the array makes one shard. With 40 shards:
#   sbatch --array=0-39 cluster/walsweep.sbatch boundaries /shared/results/boundaries 40
# Options of "walsweep run", such as --count 1e9, can follow.
#SBATCH --job-name=walsweep
#SBATCH --cpus-per-task=4
#SBATCH --requeue
#SBATCH --open-mode=append
#SBATCH --signal=TERM@60
config=$1 folder=$2 shards=$3

# With srun, the program learns at once that the task will be stopped, and not only when its time is over.
srun --cpus-per-task="$SLURM_CPUS_PER_TASK" walsweep run "$config" --out "$folder" --shard "$SLURM_ARRAY_TASK_ID/$shards" "${@:4}"
code=$?

# It was told to stop, because of a job with priority or a minute before the time limit. It goes on when it starts again.
# Slurm may send the signal twice, and the second one ends the program with 143.
if [ "$code" -eq 75 ] || [ "$code" -eq 143 ]; then
  scontrol requeue "${SLURM_ARRAY_JOB_ID}_$SLURM_ARRAY_TASK_ID"
fi
exit "$code"
