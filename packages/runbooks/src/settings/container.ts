import { isPveTrue, type ConfigValues } from '@steward/pve-format'
import { block, type Runbook } from '../define-runbook.ts'
import { configRunbookBase, readConfigChange, type ConfigReadings } from '../guest/config/config.ts'
import { configChangeStep, asRootStep } from '../guest/config/config-change.ts'
import { deviceProblemChecks, type DeviceProblem } from '../shared/guest/network-devices.ts'
import { readHostPathProblems } from '../shared/guest/host-paths.ts'
import { requireGuest } from '../shared/guest/read-guest.ts'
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

/**
 * Reads a container and computes a change of its configuration. `make` gets the configuration of the next start, and
 * the keys that are in use.
 */
export async function readContainerChange(
  vmid: number,
  make: (config: ConfigValues, taken: ConfigValues) => NewLines,
  pve: PveReader,
): Promise<ContainerReadings> {
  let config: ConfigValues = {}
  let written: ConfigValues = {}
  const readings = await readConfigChange(
    vmid,
    (_, { kind }, taken, next) => {
      config = next
      const change = configChangeOf(kind === 'lxc' ? make(next, taken) : {})
      written = change.set
      return change
    },
    pve,
  )
  return {
    ...readings,
    // The general form refuses these keys, because they may need root@pam.
    impossible: [],
    isUnprivileged: isPveTrue(config['unprivileged']),
    isProtected: isPveTrue(config['protection']),
    idMap: config['lxc.idmap'] ?? '',
    paths: readings.guest ? await readHostPathProblems(readings.guest.node, written, pve) : [],
  }
}

/** The shared members of runbooks for settings that only containers have. */
export function containerRunbookBase<Input extends { vmid: number }>(
  needsRoot: (readings: ContainerReadings) => boolean,
): Omit<Runbook<Input, ContainerReadings>, 'stored' | 'permissions' | 'id' | 'input' | 'read' | 'title'> {
  const book = configRunbookBase<Input>()
  return {
    ...book,
    checks: (input, readings) =>
      readings.guest?.kind === 'qemu'
        ? [block('kind', say('setting.only-containers'))]
        : [...book.checks(input, readings), ...deviceProblemChecks(readings.paths)],
    steps(_, readings) {
      const step = configChangeStep(requireGuest(readings), readings)
      return [needsRoot(readings) ? asRootStep(step) : step]
    },
  }
}
