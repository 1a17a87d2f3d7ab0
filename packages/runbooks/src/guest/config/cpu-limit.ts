import * as z from 'zod'
import { guest } from '../../form/fields.ts'
import { refinementError } from '../../form/form.ts'
import { say } from '../../say.ts'
import { defineConfigRunbook } from './config-runbook.ts'
import { cpuLimitField } from './cpu-limit-field.ts'
import { configChangeOf } from './lines.ts'
import { noImpact } from '../../define-runbook.ts'

const Input = z
  .object({
    vmid: guest(),
    limit: cpuLimitField(),
  })
  .refine(({ limit }) => limit !== undefined, refinementError(say('config.none')))

/** Limits a guest's share of its node's CPUs without removing cores. */
export const guestCpuLimit = defineConfigRunbook({
  id: 'guest-cpu-limit',
  privilege: 'VM.Config.CPU',
  input: Input,
  form: { title: 'cpu-limit.title' },
  change: ({ limit }) => configChangeOf({ cpulimit: limit ?? null }),
  title: () => say('cpu-limit.title'),
  // PVE changes the control group of a running guest (vmconfig_hotplug_pending of both kinds), so nothing waits for a
  // restart.
  impact: () => noImpact,
})
