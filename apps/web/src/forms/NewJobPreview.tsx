import type { RunCheck } from '@steward/contracts'
import type { FormContext, RunForm } from '@steward/runbooks/forms'
import { useId } from 'react'
import { useT } from '../messages/index.ts'
import { Checks } from '../runs/index.ts'
import { Disclosure } from '../ui/index.ts'
import { LiveChecks } from './LiveChecks.tsx'
import { useLivePlan } from './use-live-plan.ts'

/** Shows when a new backup job would run and what it would delete, while its form is being filled in. */
export function NewJobPreview({ form, about }: { form: RunForm; about: FormContext }) {
  const t = useT()
  const id = useId()
  const live = useLivePlan(form, about, false)
  return (
    <aside aria-labelledby={id} className="text-sm max-md:pt-5 md:border-s md:border-line md:ps-9">
      <h2 id={id} className="font-medium">
        {t('run:askResult')}
      </h2>
      <LiveChecks live={live} isPaused={false} renderChecks={(checks) => <JobChecks checks={checks} />} />
    </aside>
  )
}

/** The lines for single guests are collapsed, because they would bury the next runs. */
function JobChecks({ checks }: { checks: readonly RunCheck[] }) {
  const t = useT()
  const perGuest = checks.filter(({ id }) => id.startsWith('deletes'))
  return (
    <div className="grid grid-cols-1 gap-3">
      <Checks checks={checks.filter((check) => !perGuest.includes(check))} small />
      {perGuest.length > 0 && (
        <Disclosure summary={t('backups:preview')}>
          <Checks checks={perGuest} small />
        </Disclosure>
      )}
    </div>
  )
}
