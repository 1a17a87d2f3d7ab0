import type { RunCheck, TranslatableMessage } from '@steward/contracts'
import { defineRunbook, listChecks, type Runbook } from '../../define-runbook.ts'
import type { PveReader } from '../../pve-reader.ts'
import { guestTitleParams, requireGuest } from '../../shared/guest/read-guest.ts'
import type { Step } from '../../step.ts'
import type { OutputLookup } from '../../text.ts'
import {
  configChecks,
  configImpact,
  configLocks,
  configPermissions,
  configReadingDefaults,
  readConfigChange,
  readGuestConfig,
  rebootIfPending,
  type ConfigReadings,
  type GuestConfig,
} from './config.ts'
import { asRootStep, configChangeStep, type ConfigChange } from './config-change.ts'

/** `readings` are stored with the run, beside the general ones. */
export type ChangeWithReadings<Own> = Partial<ConfigChange> & { readings?: Own & Partial<ConfigReadings> }

/** The optional members of `Runbook` replace their defaults. */
export type ConfigRunbook<Input, Own, Readings extends ConfigReadings = ConfigReadings & NoInfer<Own>> = Pick<
  Runbook<Input, Readings, string>,
  'id' | 'input' | 'form' | 'traits' | 'changes' | 'stored' | 'next' | 'confirm' | 'automaticRollback'
> &
  Partial<Pick<Runbook<Input, Readings>, 'impact' | 'permissions'>> & {
    /** Decides who is offered the runbook. A plan needs the permissions for the keys that it writes. */
    privilege?: string
    change(
      input: Input,
      config: GuestConfig,
      pve: PveReader,
    ): ChangeWithReadings<Own> | Promise<ChangeWithReadings<Own>>
    /** The guest's `name` and `vmid` are added to its parameters. */
    title(input: Input, readings: Readings): TranslatableMessage
    /** Added to the general checks, if the guest exists. */
    checks?(input: Input, readings: Readings): RunCheck[]
    needsRoot?(input: Input, readings: Readings): boolean
    /** All steps, if there are more than `change`. */
    steps?(input: Input, readings: Readings, change: Step, known: OutputLookup): Step[]
  }

/** Builds a runbook that writes lines of a guest's configuration, with digest, verification and undo. */
export function defineConfigRunbook<Input extends { vmid: number }, Own = unknown>(
  definition: ConfigRunbook<Input, Own>,
): Runbook {
  const { privilege } = definition
  return defineRunbook<Input, ConfigReadings & Own>({
    stored: { version: 2, upgrade: (old: ConfigReadings & Own) => ({ ...configReadingDefaults, ...old }) },
    permissions: privilege === undefined ? [configPermissions] : [{ privilege }, configPermissions],
    locks: configLocks,
    impact: configImpact,
    next: rebootIfPending,
    ...definition,
    async read(input, pve) {
      const config = await readGuestConfig(input.vmid, pve)
      const { readings, ...change } = await definition.change(input, config, pve)
      return Object.assign(await readConfigChange(config, change, pve), readings)
    },
    title(input, readings) {
      const { key, params } = definition.title(input, readings)
      return { key, params: { ...guestTitleParams(input.vmid, readings.guest), ...params } }
    },
    checks(input, readings) {
      const own = listChecks(readings.guest && definition.checks?.(input, readings))
      // A change that cannot be made has no lines, which does not mean that the guest is as requested.
      const isImpossible = !readings.guest || own.some(({ level }) => level === 'block')
      return [...configChecks(readings).filter(({ id }) => id !== 'same' || !isImpossible), ...own]
    },
    steps(input, readings, known) {
      const step = configChangeStep(requireGuest(readings), readings)
      const change = definition.needsRoot?.(input, readings) ? asRootStep(step) : step
      return definition.steps?.(input, readings, change, known) ?? [change]
    },
  })
}
