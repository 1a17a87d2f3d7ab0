/** What pages ask about a rule. It declares them as `traits`, and `pnpm generate` copies them for the web app. */
export type RuleTraits = {
  /** Among problems of equal rank, those that cause many others or keep a user waiting come first, from 1 on. */
  urgency?: number
  /** Each subject needs its own button, so its problems never share a row. */
  isNeverGrouped?: true
  /** Starts, backups and migrations trigger it briefly, so it only makes the headline once confirmed. */
  isOftenBrief?: true
  /** The part of the overview that says the same, so that only one of the two is shown. */
  repeats?: 'backups' | 'quorum' | 'power-cut'
  /** The usage that it evaluates, which the overview shows as a chart. */
  metric?: 'storage' | 'cpu' | 'memory' | 'iowait' | 'root' | 'container-memory' | 'container-disk'
  /** The unit whose lines in the node's log explain it. Null: the whole log. */
  logUnit?: string | null
  /** The other nodes' logs of corosync explain it. */
  isInCorosyncLog?: true
  /** What it says of its node. One that is `unreachable` may still be a member. */
  node?: 'offline' | 'unreachable' | 'rebooted'
  /** While it lasts, HA recovers no guest. */
  stopsHa?: true
  /** While it lasts, guests are being shut down. */
  stopsGuests?: true
  /** It is a fault in a node's package repositories. */
  isAboutRepositories?: true
  /** It can make guests slow: those on any local storage of its node, or on the ZFS pool in its `pool`. */
  slows?: 'local-disks' | 'pool'
  /** If its cause is not known, a backup from before is offered. */
  backupMayHelp?: true
}
