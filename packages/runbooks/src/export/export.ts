import type { ExportForm, RunbookId, TranslatableMessage } from '@steward/contracts'
import { say } from '../say.ts'
import { toAnsible } from './ansible.ts'
import { withChosenVmid } from './chosen-vmid.ts'
import type { ExportInput, ExportablePlan, ExportResult } from './common.ts'
import { withoutDigest } from './config-guard.ts'
import { toCurl } from './curl.ts'
import { toPulumi } from './pulumi.ts'
import { toPython } from './python.ts'
import { toShell } from './shell.ts'
import { toTerraform } from './terraform.ts'

export { toStewardScript } from './through-steward/export.ts'

const forms: Readonly<Record<ExportForm, (plan: ExportInput) => ExportResult>> = {
  shell: toShell,
  curl: toCurl,
  ansible: toAnsible,
  terraform: toTerraform,
  pulumi: toPulumi,
  python: toPython,
}

/**
 * Steps of the network's rollback timer cannot be exported: they need a user's confirmation and the current state of a
 * file.
 */
const isOfThisMoment = ({ act }: ExportablePlan['steps'][number]): boolean =>
  act.kind === 'shell' && act.command.endsWith(' /usr/local/sbin/steward-dispatch')

/** A script could not check that the device's path still means the same disk. */
const erasesDisk = ({ act }: ExportablePlan['steps'][number]): boolean =>
  act.kind === 'pve' && typeof act.path === 'string' && /^\/nodes\/[^/]+\/disks\//.test(act.path)

/** The runbooks that only Steward can run, with the reason. */
const unexportable: ReadonlyMap<string, TranslatableMessage> = new Map<RunbookId, TranslatableMessage>([
  ['cluster-shutdown', say('cluster-shutdown.no-export')],
])

/**
 * Exports a plan to a script or a tool's format. The notes list what the format cannot express; the text is null if it
 * can express nothing.
 */
export function exportPlan(form: ExportForm, plan: ExportablePlan): ExportResult {
  const reason = unexportable.get(plan.runbook)
  if (reason) return { text: null, notes: [reason] }
  return plan.steps.some(erasesDisk)
    ? { text: null, notes: [say('disks.no-export')] }
    : forms[form]({
        ...plan,
        steps: withChosenVmid(plan)
          .filter((step) => !isOfThisMoment(step))
          .map((step) => withoutDigest(step, plan.configs)),
      })
}
