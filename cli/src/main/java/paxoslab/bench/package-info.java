/**
 * Measures the harness: throughput, switches, cost per instance, of a grading, memory.
 *
 * <p>Other modules add a {@link paxoslab.bench.Workload}. Figures are per CPU second of the whole
 * process, because wall time on a busy machine says little.
 *
 * <p>Imports {@code child}, {@code debug}, {@code diagnose}, {@code explore}, {@code graded},
 * {@code history}, {@code host}, {@code host.local}, {@code lab}, {@code net}, {@code os}, {@code
 * rules}, {@code runner}, {@code sim}, {@code solution}, {@code store}, {@code trace}, {@code
 * util.files}, {@code wire}.
 *
 * <pre>{@code
 * List<Figure> figures = HarnessBench.calls(pool);
 * }</pre>
 */
package paxoslab.bench;
