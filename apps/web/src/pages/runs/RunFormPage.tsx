import { useSearch } from '@tanstack/react-router'
import { Suspense } from 'react'
import { ClusterFrame, useGuests } from '../../cluster/index.ts'
import { RunForm } from '../../forms/index.ts'
import { useUrlSearch } from '../../routes/index.ts'
import { Loading, WithRunStrings } from '../../ui/index.ts'
import { PlanLoader } from './PlanPage.tsx'
import { RunCrumbs } from './RunCrumbs.tsx'
import { useRunOfHistoryEntry } from './started-here.ts'
import { StartedAlready } from './StartedAlready.tsx'
import { formPages } from './parts/form-pages.ts'

/** The form of a runbook. It changes nothing by itself: its last step is the plan. */
export function RunFormPage() {
  const { runbook = '', vmid, from, given, step } = useSearch({ strict: false })
  const guests = useGuests()
  const { run: started } = useRunOfHistoryEntry()
  const { change } = useUrlSearch()
  const OwnForm = formPages.get(runbook)
  if (started !== null)
    return (
      <WithRunStrings fallback={<Loading rows={4} />}>
        <StartedAlready id={started} onAnew={() => change({ step: undefined, draft: undefined })} />
      </WithRunStrings>
    )
  return (
    <WithRunStrings fallback={<Loading rows={4} />}>
      {step !== 'plan' && (
        <RunCrumbs {...(vmid !== undefined && !vmid.includes(',') && { subject: { kind: 'guest', id: vmid } })} />
      )}
      <ClusterFrame source={guests}>
        {OwnForm ? (
          <Suspense fallback={<Loading rows={8} />}>
            <OwnForm key={vmid} vmids={vmid?.split(',') ?? []} />
          </Suspense>
        ) : (
          <RunForm key={`${runbook} ${vmid} ${from} ${given}`} runbook={runbook} vmid={vmid} Plan={PlanLoader} />
        )}
      </ClusterFrame>
    </WithRunStrings>
  )
}
