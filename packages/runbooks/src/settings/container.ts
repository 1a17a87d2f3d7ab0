import type { RunCheck } from '@steward/contracts'
import { isPveTrue } from '@steward/pve-format'
import { block } from '../define-runbook.ts'
import type { ConfigReadings, GuestConfig } from '../guest/config/config.ts'
import { deviceProblemChecks, type DeviceProblem } from '../shared/guest/network-devices.ts'
import { readHostPathProblems } from '../shared/guest/host-paths.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { configChangeOf, type NewLines } from '../guest/config/lines.ts'

export type ContainerReadings = ConfigReadings & {
  isUnprivileged: boolean
  isProtected: boolean
  /** The container's own `lxc.idmap` lines; empty if it has PVE's default. */
  idMap: string
  /** Directories and devices of the change that the node lacks. */
  paths: DeviceProblem[]
}

/** The readings for new lines of a container. A VM gets no lines. */
export async function containerChange({ guest, kind, next }: GuestConfig, lines: NewLines, pve: PveReader) {
  const change = configChangeOf(kind === 'lxc' ? lines : {})
  const readings = {
    // The general form refuses these keys, because they may need root@pam.
    impossible: [],
    isUnprivileged: isPveTrue(next['unprivileged']),
    isProtected: isPveTrue(next['protection']),
    idMap: next['lxc.idmap'] ?? '',
    paths: guest ? await readHostPathProblems(guest.node, change.set, pve) : [],
  }
  return { ...change, readings }
}

/** The checks of a setting that only containers have. */
export const containerChecks = ({ guest, paths }: ContainerReadings): RunCheck[] =>
  guest?.kind === 'qemu' ? [block('kind', say('setting.only-containers'))] : deviceProblemChecks(paths)
