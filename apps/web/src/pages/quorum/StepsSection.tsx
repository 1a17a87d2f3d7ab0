import { type QuorumStatus, type QuorumStep, ruleTraitsOf } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import type { ReactNode } from 'react'
import { useClusterId, useFindings } from '../../cluster/index.ts'
import { formatDateTime } from '../../format/index.ts'
import { useLocale, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { toPlanSearch } from '../../runs/index.ts'
import {
  ButtonLink,
  CodeLine,
  sanitizeInlineName,
  Notice,
  StatusListItem,
  StatusList,
  UntrustedText,
  Section,
  Step,
  type StepVariant,
  Steps,
} from '../../ui/index.ts'
import { listNames } from './names.ts'
import { type MissingNode, type RecoveryStep as QuorumAdvice, quorumRecoverySteps } from './quorum-analysis.ts'

/** The steps to restore the quorum, in order. */
export function StepsSection({ quorum }: { quorum: QuorumStatus }) {
  const t = useT()
  const steps = quorumRecoverySteps(quorum)
  if (steps.length === 0) return null
  return (
    <Section label={t('quorum:todo')} small={steps.length > 1 ? t('quorum:todoSmall') : null}>
      <Steps>
        {steps.map((step, index) => (
          <StepText
            key={step.kind}
            step={step}
            total={quorum.expected ?? '?'}
            place={{ number: index + 1, variant: step.kind === 'last' ? 'late' : index === 0 ? 'now' : 'wait' }}
          />
        ))}
      </Steps>
    </Section>
  )
}

type Place = { number: number; variant: StepVariant }

function StepText({ step, total, place }: { step: QuorumAdvice; total: number | string; place: Place }) {
  const t = useT()
  switch (step.kind) {
    case 'network':
      return (
        <Titled
          place={place}
          title={t('quorum:step-network', { names: step.sides.map((side) => listNames(side)).join(' ↔ ') })}
          why={t('quorum:step-networkWhy')}
        >
          <p className="text-sm">{t('quorum:step-networkLook')}</p>
          <CodeLine command="corosync-cfgtool -s" />
          <CodeLine command="systemctl status corosync" />
        </Titled>
      )
    case 'back':
      return (
        <Titled
          place={place}
          title={t('quorum:step-back')}
          why={t(`quorum:step-back${step.say}`, { missing: step.missing })}
        >
          <StatusList>
            {step.returns.map((move) => (
              <Return key={move.node ?? ''} step={move} total={total} />
            ))}
          </StatusList>
        </Titled>
      )
    case 'wait':
      return <Titled place={place} title={t('quorum:step-wait')} why={t('quorum:step-waitWhy')} />
    case 'return':
      return (
        <Titled
          place={place}
          title={t('quorum:step-return', { names: listNames(step.nodes) })}
          why={t('quorum:step-returnWhy')}
        />
      )
    case 'minority':
      return (
        <Titled
          place={place}
          title={t('quorum:step-minority', { names: listNames(step.nodes) })}
          why={t('quorum:step-minorityWhy')}
        />
      )
    case 'last':
      return <LastResort place={place} doubts={step.doubts} on={step.on} />
  }
}

function Titled({ place, title, why, children }: { place: Place; title: string; why: string; children?: ReactNode }) {
  return (
    <Step {...place} title={title}>
      <p className="max-w-[74ch] text-ink-2">{why}</p>
      {children !== undefined && <div className="pt-2">{children}</div>}
    </Step>
  )
}

function Return({ step, total }: { step: QuorumStep; total: number | string }) {
  const { t, locale } = useLocale()
  const lost = useFindings().rows.find(
    ({ rule, subject, resolvedAt }) =>
      ruleTraitsOf(rule).node === 'offline' && subject.id === step.node && resolvedAt === null,
  )
  const cluster = useClusterId()
  const enough = step.quorate === null ? 'unknown' : step.quorate ? 'enough' : 'short'
  return (
    <StatusListItem
      mark={step.quorate === null ? 'unknown' : step.quorate ? 'ok' : 'stop'}
      small={t(`quorum:back-${enough}`, { votes: step.votes, total })}
    >
      {step.node === null ? (
        t('quorum:qdevice')
      ) : (
        <Link className="link" {...paths.node(cluster, step.node)}>
          <UntrustedText text={step.node} max={63} />
        </Link>
      )}
      {lost && <> · {t('quorum:back-since', { time: formatDateTime(lost.since, locale) })}</>}
    </StatusListItem>
  )
}

/** No program can prove that an unresponsive node is off, so the plan behind this asks the user to confirm it. */
function LastResort({ doubts, on, place }: { doubts: readonly MissingNode[]; on: string | null; place: Place }) {
  const t = useT()
  const cluster = useClusterId()
  return (
    <Titled place={place} title={t('quorum:last')} why={t('quorum:lastWhy')}>
      <Notice tone="critical">
        <p className="text-sm">{t('quorum:lastOnly')}</p>
        <StatusList>
          {doubts.map(({ node, up }) => (
            <StatusListItem key={node} mark={up ? 'critical' : 'unknown'}>
              {t(up ? 'quorum:lastUp' : 'quorum:lastSilent', { node: sanitizeInlineName(node) })}
            </StatusListItem>
          ))}
        </StatusList>
        <p>{t('quorum:lastHa')}</p>
        <p>{t('quorum:lastNode')}</p>
        {on !== null && (
          <div className="pt-2">
            <ButtonLink
              wrap
              {...paths.planRun(cluster, toPlanSearch({ runbook: 'cluster-expected', input: { node: on } }))}
            >
              {t('quorum:lastDo')}
            </ButtonLink>
          </div>
        )}
      </Notice>
    </Titled>
  )
}
