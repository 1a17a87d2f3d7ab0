import type { RunPlan } from '@steward/contracts'
import type { FormContext } from '@steward/runbooks/forms'
import { formatNameList } from '../cluster/index.ts'
import { useT } from '../messages/index.ts'
import { translateRunMessage } from '../runs/index.ts'
import { plannedClonesOf } from './new-guests/new-guests.ts'
import { summarizeStep } from './summarize-values.ts'
import type { ListedStep } from './use-form-steps.ts'

type Props = { steps: readonly ListedStep[]; about: FormContext; plan: RunPlan }

/** A wizard's values above its plan. A user who goes straight to the plan has not seen those of the later steps. */
export function ValuesSummary({ steps, about, plan }: Props) {
  const t = useT()
  const clones = plannedClonesOf(plan).map(({ name, vmid }) => `${name} (${vmid})`)
  const rows = [
    ...(clones.length > 0 ? [{ label: t('run:askResult'), text: formatNameList(t, clones) }] : []),
    ...steps.map(({ title, fields }) => ({
      label: translateRunMessage(t, { key: title }),
      text: summarizeStep(fields, about, t).join(t('comma')),
    })),
  ]
  return (
    <dl className="grid grid-cols-[fit-content(35%)_minmax(0,1fr)] gap-x-5 gap-y-1 pb-4 text-sm">
      {rows
        .filter(({ text }) => text !== '')
        .map(({ label, text }) => (
          <div key={label} className="contents">
            <dt className="text-ink-3">{label}</dt>
            <dd className="wrap-anywhere">{text}</dd>
          </div>
        ))}
    </dl>
  )
}
