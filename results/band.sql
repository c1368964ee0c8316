-- The share of replicas that do not recover when writes are at 0.86 to 1 of the replay rate, without the chart's filter.
-- Run it with DuckDB after the sweep in README.md.
select protocol, round(100 * avg((ended <> 'completed')::int), 1) as not_recovered_percent
from 'results/overnight/rows/*/*.parquet'
where write_rate_per_s / catchup_rate_per_s between 0.86 and 1
group by all
order by all;
