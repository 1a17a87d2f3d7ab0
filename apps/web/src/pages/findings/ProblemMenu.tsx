import { useNavigate } from '@tanstack/react-router'
import { lazy, Suspense, useState } from 'react'
import { useIsClusterAdmin, useSession } from '../../api/index.ts'
import { type Problem, problemTitleOf, useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { Menu } from '../../ui/index.ts'
import type { SnoozeChoice } from './SnoozeDialog.tsx'

const SnoozeDialog = lazy(async () => ({ default: (await import('./SnoozeDialog.tsx')).SnoozeDialog }))

/** Snooze and Ignore, for all findings of a row, and Diagnose if they are about one guest. */
export function ProblemMenu({ problem }: { problem: Problem }) {
  const t = useT()
  const mode = useSession()?.session?.mode
  const cluster = useClusterId()
  const navigate = useNavigate()
  const administers = useIsClusterAdmin(cluster)
  const [choice, setChoice] = useState<SnoozeChoice | null>(null)
  const title = problemTitleOf(t, problem)
  const off = administers ? null : t(mode === 'known' ? 'findings:needsSignIn' : 'findings:needsRight')
  const isHidden = problem.state === 'snoozed' || problem.state === 'on-purpose'
  const choices: SnoozeChoice[] = isHidden ? ['reopen'] : ['snooze', 'onPurpose']
  const subject = problem.rows.length === 1 ? problem.rows[0]?.subject : undefined
  const vmid = subject?.kind === 'guest' ? subject.id.split('/')[0] : undefined
  const diagnose = (id: string) => ({
    label: t('actions:diagnose'),
    onChoose: () => void navigate(paths.diagnose(cluster, id)),
  })
  return (
    <>
      <Menu
        label={t('actions:moreOf', { name: title })}
        groups={() => [
          ...(vmid === undefined ? [] : [{ items: [diagnose(vmid)] }]),
          {
            items: choices.map((candidate) => ({
              label: t(`findings:${candidate}`),
              off,
              onChoose: () => setChoice(candidate),
            })),
          },
        ]}
      />
      {choice && (
        <Suspense>
          <SnoozeDialog choice={choice} title={title} rows={problem.rows} onClose={() => setChoice(null)} />
        </Suspense>
      )}
    </>
  )
}
