/**
 * Reconstructs what each node holds at each event: promises and votes, done and min, disks, terms,
 * logs, client operations, stored values and shard owners.
 *
 * <p>Imports {@code diagnose}, {@code history}, {@code lab}, {@code rules}, {@code solution},
 * {@code topology}, {@code trace}, {@code visualizer.playback}, {@code
 * visualizer.playback.ballots}, {@code wire}.
 *
 * <pre>{@code
 * AcceptorState state = Acceptors.of(run).at(index, instance, peer);
 * boolean leads = Roles.of(run).at(index, server).leads();
 * }</pre>
 */
package paxoslab.visualizer.playback.state;
