import * as z from 'zod'
import { block, defineRunbook, listChecks, type NextRun } from '../../define-runbook.ts'
import { say } from '../../say.ts'
import { upgradeWithDefaults } from '../../stored-readings.ts'
import { guestTitleParams, Vmid } from '../../shared/guest/read-guest.ts'
import {
  configRunbookBase,
  configChecks,
  configPermissions,
  readConfigChange,
  suggestReboot,
  configReadingDefaults,
  type ConfigReadings,
} from './config.ts'
import { noChange } from './config-change.ts'
import { configFixesByRule } from './fixes.ts'

const Input = z.object({
  vmid: Vmid,
  /** The rule whose problem is fixed. */
  rule: z.string().refine((rule) => rule in configFixesByRule, 'no change of the configuration mends this'),
})

/** Fixes the problem that one rule has found, by a change of the configuration that is shown first. */
export const guestFix = defineRunbook<z.infer<typeof Input>, ConfigReadings>({
  ...configRunbookBase<z.infer<typeof Input>>(),
  id: 'guest-fix',
  permissions: [configPermissions],
  input: Input,
  read: ({ vmid, rule }, pve) =>
    readConfigChange(
      vmid,
      (config, { kind }) => ({ ...noChange, ...configFixesByRule[rule]?.change({ config, kind }) }),
      pve,
    ),
  stored: upgradeWithDefaults(2, configReadingDefaults),
  title: ({ vmid, rule }, { guest }) =>
    say(configFixesByRule[rule]?.title ?? 'config.title', guestTitleParams(vmid, guest)),
  checks: (_, readings) =>
    listChecks(
      configChecks(readings),
      readings.guest && Object.keys(readings.wanted).length === 0 && block('fix', say('fix.nothing')),
    ),
  next: ({ vmid }, { guest }, remarks): NextRun[] => (remarks.has('config.waits') ? suggestReboot(vmid, guest) : []),
})
