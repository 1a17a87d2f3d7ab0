import * as z from 'zod'
import { block, defineRunbook, type NextRun } from '../../define-runbook.ts'
import { say } from '../../say.ts'
import { withDefaults } from '../../stored-readings.ts'
import { titleParams, Vmid } from '../shared/read-guest.ts'
import {
  configBook,
  configChecks,
  configPermissions,
  readChange,
  restartOf,
  unreadConfig,
  type ConfigReadings,
} from './config.ts'
import { noChange } from './config-change.ts'
import { fixes } from './fixes.ts'

const Input = z.object({
  vmid: Vmid,
  /** The rule whose problem is fixed. */
  rule: z.string().refine((rule) => rule in fixes, 'no change of the configuration mends this'),
})

/** Fixes the problem that one rule has found, by a change of the configuration that is shown first. */
export const guestFix = defineRunbook<z.infer<typeof Input>, ConfigReadings>({
  ...configBook<z.infer<typeof Input>>(),
  id: 'guest-fix',
  permissions: [configPermissions],
  input: Input,
  read: ({ vmid, rule }, pve) =>
    readChange(vmid, (config, { kind }) => ({ ...noChange, ...fixes[rule]?.change({ config, kind }) }), pve),
  stored: withDefaults(2, unreadConfig),
  title: ({ vmid, rule }, { guest }) => say(fixes[rule]?.title ?? 'config.title', titleParams(vmid, guest)),
  checks: (_, readings) => [
    ...configChecks(readings),
    ...(readings.guest && Object.keys(readings.wanted).length === 0 ? [block('fix', say('fix.nothing'))] : []),
  ],
  next: ({ vmid }, { guest }, told): NextRun[] => (told.has('config.waits') ? restartOf(vmid, guest) : []),
})
