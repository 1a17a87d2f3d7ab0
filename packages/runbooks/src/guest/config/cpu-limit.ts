import * as z from 'zod'
import { defineRunbook } from '../../define-runbook.ts'
import { guest } from '../../form/fields.ts'
import { refinementError } from '../../form/form.ts'
import { say } from '../../say.ts'
import { upgradeWithDefaults } from '../../stored-readings.ts'
import { guestTitleParams } from '../../shared/guest/read-guest.ts'
import {
  configRunbookBase,
  configPermissions,
  readConfigChange,
  configReadingDefaults,
  type ConfigReadings,
} from './config.ts'
import { noChange } from './config-change.ts'
import { cpuLimitField } from './cpu-limit-field.ts'

const Input = z
  .object({
    vmid: guest(),
    limit: cpuLimitField(),
  })
  .refine(({ limit }) => limit !== undefined, refinementError(say('config.none')))
type Input = z.infer<typeof Input>

/** Limits a guest's share of its node's CPUs without removing cores. */
export const guestCpuLimit = defineRunbook<Input, ConfigReadings>({
  ...configRunbookBase<Input>(),
  id: 'guest-cpu-limit',
  permissions: [{ privilege: 'VM.Config.CPU' }, configPermissions],
  input: Input,
  form: { title: 'cpu-limit.title' },
  read: ({ vmid, limit }, pve) =>
    readConfigChange(
      vmid,
      () =>
        typeof limit === 'string' ? { ...noChange, set: { cpulimit: limit } } : { ...noChange, remove: ['cpulimit'] },
      pve,
    ),
  stored: upgradeWithDefaults(2, configReadingDefaults),
  title: ({ vmid }, { guest: found }) => say('cpu-limit.title', guestTitleParams(vmid, found)),
  // PVE changes the control group of a running guest (vmconfig_hotplug_pending of both kinds), so nothing waits for a
  // restart.
  impact: () => ({ downtime: 'none', data: 'none', says: null }),
})
