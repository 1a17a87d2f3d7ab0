import type { GuestService } from '@steward/verdicts/dependencies'
import type { GuestNow, LiveTask } from '../../pve-reader.ts'
import type { ShutdownPolicy } from '../../shared/node/shutdown-policy.ts'
import type { Boot } from '../boot.ts'

export type GuestRef = Pick<GuestNow, 'vmid' | 'kind' | 'node' | 'name'>

/** Tasks that already wait for a guest to shut down. They hold its lock file, so that no other request reaches it. */
export type Hang = {
  tasks: readonly LiveTask[]
  /** How they are ended; null if the actor may not, which leaves the guest to its node's shutdown. */
  endedBy: 'overrule' | 'stop-task' | null
}

/** A guest that ran when the change began. */
export type RunningGuest = GuestRef & {
  lock: string | null
  /** No task is running that could own its lock. */
  isLockLeftOver?: true
  hang?: Hang
  /** HA keeps it running. */
  isHa: boolean
  startsAtBoot: boolean
  /** Its place in PVE's start order; null if it has none. */
  order: number | null
  /** After this time, PVE stops a guest that has not shut down. */
  timeoutSec: number
  /** How long its last shutdown took; null if PVE lists none. */
  lastShutdownSec: number | null
  /** The shared storages of its disks. */
  storages: readonly string[]
  /** Its web page, if that answered. */
  webPage?: string
  /** What it provides to which other guests. */
  serves: readonly { service: GuestService; vmids: readonly number[] }[]
}

export type OnlineNode = {
  name: string
  boot: Boot
  /** `own`: by an address that is known to be its own. `entry`: it answers at an address without a node's name. */
  route: 'own' | 'entry' | 'proxied'
  hasMonitor: boolean
  /** The MAC address for Wake-on-LAN; null if the node has none. */
  mac: string | null
}

export type HaBefore = {
  /** `fixed`: this release of PVE cannot disarm HA. Otherwise the mode in which it is disarmed already. */
  state: 'armed' | 'fixed' | 'freeze' | 'ignore'
  policy: ShutdownPolicy | null
}

/** The state of the cluster before the shutdown, to which the change returns it. */
export type Readings = {
  /** The name of the cluster, or of a node without one. */
  name: string
  /** The UPS has started the change. */
  isPowerCut?: true
  quorate: boolean | null
  nodes: readonly OnlineNode[]
  offline: readonly string[]
  running: readonly RunningGuest[]
  /** Stopped guests that the next boot would start. */
  held: readonly GuestRef[]
  /** Their setting is restored by a later change if this one ends before it could. */
  restoresHeld?: true
  /** Hibernated VMs that the next boot resumes, because a locked guest cannot be edited. */
  resumed?: readonly GuestRef[]
  /** null if HA is not in use. */
  ha: HaBefore | null
  /** `via` has Ceph installed. `isPinned`: other nodes have not, so calls must go to it. */
  ceph: { via: string; isPinned: boolean; noout: boolean } | 'none' | 'unknown'
  /** Where Steward runs, and the services of guests that it needs to reach the nodes. */
  self: { vmid: number | null; node: string | null; needs: readonly GuestService[] }
  /** Storages on other hosts, which stay on. */
  outsideStorages: readonly string[]
}
