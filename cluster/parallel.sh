#!/bin/bash
# Runs a sweep with GNU parallel, on the machines that a file names. With 40 shards:
#   cluster/parallel.sh machines boundaries /shared/results/boundaries 40
# Options of "walsweep run", such as --count 1e9, can follow.
machines=$1 config=$2 folder=$3 shards=${4:?expected a file of machines, a config, a results folder and the number of shards}

# A command that ssh starts lacks the variables of this shell. These find walsweep and .NET.
variables=(--env PATH)
for name in "${!DOTNET_ROOT@}"; do
  variables+=(--env "$name")
done

seq 0 $((shards - 1)) | parallel --sshloginfile "$machines" --jobs 1 "${variables[@]}" --retries 3 --quote \
  walsweep run "$config" --out "$folder" --shard "{}/$shards" "${@:5}"
