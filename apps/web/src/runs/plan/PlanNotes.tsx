import type { RunPlan } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { Card, CodeLine, Notice, UntrustedText, StatusLabel } from '../../ui/index.ts'
import { runLabel, translateRunMessage, joinSentences } from '../run-strings.ts'
import { needsTestToken, TestTokenSetUp } from '../tokens/TestTokenSetUp.tsx'
import { impactLines } from './impact-lines.ts'

/** Describes the downtime and data loss of a run. */
export function PlanImpact({ impact }: { impact: RunPlan['impact'] }) {
  const t = useT()
  const lines = impactLines(t, impact)
  const says = impact.says && translateRunMessage(t, impact.says)
  const isSafe = impact.data === 'none' && !impact.irreversible
  if (lines.length === 0 && (isSafe || !says)) return says && <p className="text-sm text-ink-2">{says}</p>
  return (
    <div className="grid content-start gap-1">
      <StatusLabel mark={isSafe ? 'notice' : 'warn'} tone={isSafe ? 'plain' : 'warn'} wrap>
        {lines.length > 0 ? joinSentences(lines) : says}
      </StatusLabel>
      {says && lines.length > 0 && <p className="ps-4.75 text-sm text-ink-2">{says}</p>}
    </div>
  )
}

/** Notes to read before the start, in addition to the checks. */
export function PlanNotes({ plan }: { plan: RunPlan }) {
  const t = useT()
  const cluster = useClusterId()
  const { missing, needsRoot, busyWith } = plan
  return (
    <>
      {busyWith !== null && (
        <Notice tone="warn">
          {t('run:busyWith', { id: runLabel(busyWith) })}{' '}
          <Link {...paths.run(cluster, busyWith)} className="link">
            {t('run:busyOpen', { id: runLabel(busyWith) })}
          </Link>
        </Notice>
      )}
      {needsTestToken(plan.checks) && <TestTokenSetUp />}
      {plan.rollback && <Notice>{translateRunMessage(t, plan.rollback)}</Notice>}
      {needsRoot && <Notice>{t('run:needsRoot')}</Notice>}
      {missing.length > 0 && (
        <Card>
          <p className="font-medium">{t('run:missing')}</p>
          {missing.map(({ privilege, path, command, on }) => (
            <div key={`${on} ${path} ${privilege}`} className="w-full">
              <p className="text-sm text-ink-2">
                <UntrustedText
                  text={t('run:missingOf', { privilege, path: on === undefined ? path : `${on}: ${path}` })}
                  max={200}
                />
              </p>
              {command.split('\n').map((line) => (
                <CodeLine key={line} command={line} />
              ))}
            </div>
          ))}
        </Card>
      )}
    </>
  )
}
