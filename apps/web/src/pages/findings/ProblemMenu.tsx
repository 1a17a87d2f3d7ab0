import { lazy, Suspense, useState } from 'react'
import { useIsClusterAdmin, useSession } from '../../api/index.ts'
import { type Problem, problemTitleOf, useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { Menu } from '../../ui/index.ts'
import type { SnoozeChoice } from './SnoozeDialog.tsx'

const SnoozeDialog = lazy(async () => ({ default: (await import('./SnoozeDialog.tsx')).SnoozeDialog }))

/** Snooze and Ignore, for all findings of a row. */
export function ProblemMenu({ problem }: { problem: Problem }) {
  const t = useT()
  const mode = useSession()?.session?.mode
  const administers = useIsClusterAdmin(useClusterId())
  const [choice, setChoice] = useState<SnoozeChoice | null>(null)
  const title = problemTitleOf(t, problem)
  const off = administers ? null : t(mode === 'known' ? 'findings:needsSignIn' : 'findings:needsRight')
  const isHidden = problem.state === 'snoozed' || problem.state === 'on-purpose'
  const choices: SnoozeChoice[] = isHidden ? ['reopen'] : ['snooze', 'onPurpose']
  return (
    <>
      <Menu
        label={t('actions:moreOf', { name: title })}
        groups={() => [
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
