import type { ConfigValues } from '@steward/pve-format'
import * as z from 'zod'
import { guest as guestField } from '../../form/fields.ts'
import { refinementError } from '../../form/form.ts'
import type { GuestNow } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import { configChangeOf } from './lines.ts'
import { machineProblems } from './machine-checks.ts'
import { machineLines, machineShape } from './machine-options.ts'
import { configChangeShape, readingsOfChange, type ConfigChange } from './config-change.ts'
import { guestOptionShape, applyGuestOptions } from './config-options.ts'

import { defineConfigRunbook } from './config-runbook.ts'

const Input = z
  .object({ vmid: guestField(), ...guestOptionShape, ...machineShape, ...configChangeShape })
  .refine(
    (input) =>
      Object.entries(input).some(
        ([name, part]) =>
          name !== 'vmid' &&
          name !== 'reboot' &&
          (typeof part !== 'object' || part === null || Object.keys(part).length > 0),
      ),
    refinementError(say('config.none')),
  )
type Input = z.infer<typeof Input>

/** Changes options of a guest after showing the difference. */
export const guestConfig = defineConfigRunbook({
  id: 'guest-config',
  traits: { batchTitle: ({ length: count }) => say('many.title-config', { count }) },
  privilege: 'VM.Config',
  input: Input,
  form: { title: 'config.title' },
  change(input, { kind, now, next }) {
    const change = changeFor(input, next, kind)
    return { ...change, readings: { machine: machineProblems(next, readingsOfChange(kind, now, change).wanted) } }
  },
  title(_, { wanted }) {
    const keys = Object.keys(wanted ?? {})
    if (keys.length === 0 || keys.length > 3) return say('config.title-many')
    return say('config.title-keys', { keys: keys.join(', ') })
  },
})

/** Both kinds of fields may change options of the same line, so the second starts from the result of the first. */
function changeFor(given: Input, config: ConfigValues, kind: GuestNow['kind']): ConfigChange {
  const parts = configChangeOf(machineLines(given, config))
  const { set, remove, drives, eject } = applyGuestOptions(given, { ...config, ...parts.set }, kind)
  return { set: { ...parts.set, ...set }, remove: [...parts.remove, ...remove], drives, eject }
}
