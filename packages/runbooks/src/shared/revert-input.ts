import type { RunCheck } from '@steward/contracts'
import type { StoredSettings } from '@steward/pve-format'
import * as z from 'zod'
import { block, warn } from '../define-runbook.ts'
import { say } from '../say.ts'

/** Settings by their keys; null: not set. */
export type SettingLines = Readonly<Record<string, string | null>>

/** The input fields that all runbooks for reverting settings share. */
export const revertInputShape = (key: RegExp) => {
  const lines = z.record(z.string().regex(key), z.string().max(8000).nullable())
  return {
    /** The former lines. */
    lines: lines.refine((given) => Object.keys(given).length > 0),
    /** The lines that replaced the former ones. If the current lines differ, they have changed again since. */
    replaced: lines.default({}),
  }
}

/** The keys whose present value is neither the former one nor the one that replaced it. */
export function changedAgainChecks(
  { lines, replaced }: { lines: SettingLines; replaced: SettingLines },
  now: StoredSettings,
): RunCheck[] {
  const keys = Object.keys(replaced).filter((key) => ![replaced[key], lines[key]].includes(now[key] ?? null))
  return keys.length === 0 ? [] : [warn('since', say('put-back.changed-since', { keys: keys.join(', ') }))]
}

/** Checks for settings that cannot be reverted. `left`: their keys. `hasWork`: whether others can be. */
export function unrevertableChecks(left: readonly string[], hasWork: boolean): RunCheck[] {
  const says = say('put-back.left', { keys: left.join(', ') })
  if (hasWork) return left.length === 0 ? [] : [warn('left', says)]
  return [left.length === 0 ? block('same', say('put-back.same')) : block('left', says)]
}
