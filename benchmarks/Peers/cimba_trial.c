/* Times trials in which cimba only keeps a queue: two timers, each of which sets itself again. See benchmarks/README.md.
 * Usage: cimba_trial EVENTS TRIALS. Prints the nanoseconds of a trial. */
#include <stdio.h>
#include <stdlib.h>
#include <time.h>
#include <cimba.h>

static long unscheduled, executed;

static void set_timer(double *period);

static void ring(void *period, void *unused)
{
    (void)unused;
    executed++;
    set_timer(period);
}

static void set_timer(double *period)
{
    if (unscheduled-- > 0) {
        cmb_event_schedule(ring, period, NULL, cmb_time() + *period, 0);
    }
}

int main(int count, char **words)
{
    if (count != 3) {
        fputs("expected the number of events and the number of trials\n", stderr);
        return 2;
    }

    const long events = atol(words[1]), trials = atol(words[2]);
    double periods[] = {1, 1.7};
    const clock_t start = clock();
    for (long trial = 0; trial < trials; trial++) {
        unscheduled = events;
        cmb_event_queue_initialize(0);
        set_timer(&periods[0]);
        set_timer(&periods[1]);
        cmb_event_queue_execute();
        cmb_event_queue_terminate();
    }

    printf("%.1f\n", 1e9 * (clock() - start) / CLOCKS_PER_SEC / trials);
    return executed == events * trials ? 0 : 1;
}
