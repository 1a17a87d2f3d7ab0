import type { UpsRehearsal, UpsStatus } from '@steward/contracts'
import { useState, type ReactNode } from 'react'
import { FormError, DialogForm } from '../../../cluster/index.ts'
import { formatClock } from '../../../format/index.ts'
import { useT, type T } from '../../../messages/index.ts'
import { Button, HeadlineClauses, Notice, PageHead } from '../../../ui/index.ts'
import { StageTrack, type Stage } from '../StageTrack.tsx'
import { formatMinutes, weaknessOf } from './ups-text.ts'
import { useUpsAction } from './use-ups.ts'

export function RehearseButton({ status }: { status: UpsStatus }) {
  const t = useT()
  const [isOpen, setOpen] = useState(false)
  const act = useUpsAction(() => setOpen(false))
  const weakness = weaknessOf(status)
  return (
    <>
      <Button onClick={() => setOpen(true)}>{t('ups:rehearse')}</Button>
      <DialogForm
        open={isOpen}
        title={t('ups:rehearseTitle')}
        onClose={() => setOpen(false)}
        submit={{ ...act, run: () => act.run('rehearse') }}
        action={t('ups:rehearseStart')}
      >
        <div className="grid grid-cols-1 gap-3 text-sm">
          <p>{t('ups:rehearseHow')}</p>
          <p>{t('ups:rehearseRisk')}</p>
          {weakness && <Notice tone="warn">{t(`ups:weak-${weakness}`)}</Notice>}
        </div>
      </DialogForm>
    </>
  )
}

function stagesOf(t: T, { state, noticedAt, unreachable, isNotified, runtimeSec }: UpsRehearsal): Stage[] {
  const isChecked = unreachable !== null
  const stage = (
    name: 'plan' | 'plug' | 'reachable' | 'notification' | 'battery' | 'mains',
    shown: Stage['state'],
    says?: string,
  ): Stage => ({
    key: name,
    name: t(`ups:stage-${name}`),
    state: shown,
    says: says ?? t(`power:state-${shown === 'done' ? 'now' : shown}`),
  })
  return [
    stage('plan', 'done', t('ups:planAllowed')),
    noticedAt === null
      ? stage('plug', 'now', t('ups:waiting'))
      : stage('plug', 'done', t('ups:noticed', { time: formatClock(noticedAt) })),
    !isChecked
      ? stage('reachable', noticedAt === null ? 'wait' : 'now')
      : unreachable.length === 0
        ? stage('reachable', 'done', t('ups:allReachable'))
        : stage('reachable', 'failed', t('ups:lost', { names: unreachable.join(t('comma')) })),
    isNotified
      ? stage('notification', 'done', t('ups:sent'))
      : isChecked
        ? stage('notification', 'unconfirmed', t('ups:notSent'))
        : stage('notification', 'wait'),
    runtimeSec !== null
      ? stage('battery', 'done', formatMinutes(t, runtimeSec))
      : noticedAt === null
        ? stage('battery', 'wait')
        : stage('battery', 'unconfirmed', t('ups:runtimeUnknown')),
    state === 'on-battery' ? stage('mains', 'now', t('ups:waiting')) : stage('mains', 'wait'),
  ]
}

type Props = {
  rehearsal: UpsRehearsal
  mayChange: boolean
  /** Between the headline and the stages. */ children: ReactNode
}

/** Leads the user through a rehearsal that has not ended. */
export function Rehearsal({ rehearsal, mayChange, children }: Props) {
  const t = useT()
  const act = useUpsAction()
  const step = rehearsal.state === 'waiting' || rehearsal.state === 'checking' ? rehearsal.state : 'on-battery'
  const head = t(`ups:step-${step}`)
  return (
    <>
      <p className="mb-1.5 text-xs text-ink-3">{t('ups:rehearsalNote')}</p>
      <PageHead
        title={head}
        size="headline"
        lead={t('ups:rehearsalLead')}
        aside={
          mayChange && (
            <Button busy={act.busy} onClick={() => act.run('end-rehearsal')}>
              {t('ups:rehearseEnd')}
            </Button>
          )
        }
      >
        <HeadlineClauses text={head} />
      </PageHead>
      <FormError error={act.error} />
      {children}
      <StageTrack stages={stagesOf(t, rehearsal)} />
    </>
  )
}
