import * as z from 'zod'
import { block, listChecks } from '../../define-runbook.ts'
import { say } from '../../say.ts'
import { Vmid } from '../../shared/guest/read-guest.ts'
import { defineConfigRunbook } from './config-runbook.ts'
import { configFixesByRule } from './fixes.ts'

const Input = z.object({
  vmid: Vmid,
  /** The rule whose problem is fixed. */
  rule: z.string().refine((rule) => rule in configFixesByRule, 'no change of the configuration fixes this'),
})

/** Fixes the problem that one rule has found, by a change of the configuration that is shown first. */
export const guestFix = defineConfigRunbook({
  id: 'guest-fix',
  input: Input,
  change: ({ rule }, { kind, now }) => configFixesByRule[rule]?.change({ config: now.values, kind }) ?? {},
  title: ({ rule }) => say(configFixesByRule[rule]?.title ?? 'config.title'),
  checks: (_, { wanted }) => listChecks(Object.keys(wanted).length === 0 && block('fix', say('fix.nothing'))),
})
