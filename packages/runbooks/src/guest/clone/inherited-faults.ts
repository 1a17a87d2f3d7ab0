import type { RunCheck } from '@steward/contracts'
import type { ConfigValues } from '@steward/pve-format'
import { hasOnlyAgentFile } from '../config/detach-agent-file.ts'
import { findDriveMove, moveDrivePermissions, type DriveMove } from '../config/move-cloud-init-drive.ts'
import { inform } from '../../define-runbook.ts'
import type { GuestNow, PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import { privilegeForKey } from '../config/config-keys.ts'
import { configFixesByRule } from '../config/fixes.ts'

/** Faults of the source that its clones are made without. */
export type CloneFixes = { rules: string[]; lines: Record<string, string>; move: DriveMove | null }
export const noFixes: CloneFixes = { rules: [], lines: {}, move: null }

/** Fixed by detaching the agent's file after the first boot. */
export const localSnippetRule = 'cloud-init-snippet-local'

/** Runs the rules on a clone's configuration, and fixes what the user has the permissions for. */
export function findCloneFixes(
  { vmid, kind, node, awaitsBoot }: GuestNow & { awaitsBoot: boolean },
  config: ConfigValues,
  pve: PveReader,
): CloneFixes {
  const fixes: CloneFixes = { rules: [], lines: {}, move: null }
  const maySet = (key: string) => pve.may(`/vms/${vmid}`, privilegeForKey(kind, key)?.privilege ?? '')
  for (const { rule } of pve.safety.forecast({ vmid, kind, node, before: null, after: { ...config, template: '0' } })) {
    const move = rule === 'cloud-init-on-ide-with-ovmf' ? findDriveMove(config) : null
    const fix = configFixesByRule[rule]
    const lines = fix?.isSafe ? fix.change({ config, kind }).set : undefined
    if (move && moveDrivePermissions(vmid, move).every(({ path, privilege }) => pve.may(path, privilege)))
      fixes.move = move
    else if (lines && Object.keys(lines).every(maySet)) Object.assign(fixes.lines, lines)
    else if (rule !== localSnippetRule || !awaitsBoot || !hasOnlyAgentFile(config) || !maySet('ciuser')) continue
    fixes.rules.push(rule)
  }
  return fixes
}

export const fixChecks = ({ rules }: CloneFixes): RunCheck[] =>
  rules.map((rule) => ({
    ...inform(`fixed-${rule}`, say('clone.fixed', { rule })),
    problem: { id: null, rule, params: {} },
  }))
