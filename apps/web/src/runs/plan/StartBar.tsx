import type { RunPlan } from '@steward/contracts'
import { Link, useLocation } from '@tanstack/react-router'
import { lazy, type ReactNode, Suspense, useEffect, useEffectEvent, useState } from 'react'
import { serverNow, useSession, openSignInDialog } from '../../api/index.ts'
import { FormError, useCluster, useClusterId } from '../../cluster/index.ts'
import { formatDateTime } from '../../format/index.ts'
import { type T, useLocale } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { Button, ButtonLink, TextField } from '../../ui/index.ts'
import { translateRunMessage } from '../run-strings.ts'
import { validateScheduleTimes, type ScheduleTimes } from './check-times.ts'
import { nextNight } from './next-night.ts'
import { emptyRootCredentials, RootFields, type RootCredentialInput, toRootCredentials } from './RootFields.tsx'
import { scheduleSearchOf } from './schedule-search.ts'
import type { PlanView } from './use-plan.ts'

const LaterFields = lazy(() => import('./ScheduleFields.tsx').then((module) => ({ default: module.ScheduleFields })))

/** `mayWait`: whether the run can be scheduled for later. */
type Props = {
  plan: RunPlan
  view: PlanView
  mayWait?: boolean
  /** The button's text, where the plan's title does not say what happens. */
  label?: string
  /** The id of its form, so that Enter in a field outside starts it too. */
  formId?: string
  /** The caller has chosen this time for the start, and names it in `label`. */
  startAt?: { from: number; until: number } | undefined
  /** In a dialog the buttons have its whole width. */
  stacked?: boolean
  /** The caller shows `PlanDetails`, which has the override. */
  hasDetails?: boolean
  children?: ReactNode
}

/** The confirmation to type, and one button that is named after the action. */
export function StartBar({
  plan,
  view,
  mayWait = false,
  label,
  formId,
  startAt,
  stacked = false,
  hasDetails,
  children,
}: Props) {
  const { t, locale } = useLocale()
  const [typed, setTyped] = useState('')
  const [root, setRoot] = useState<RootCredentialInput>(emptyRootCredentials)
  const [later, setLater] = useState<ScheduleTimes | null>(null)
  const { planned, problem } = later ? validateScheduleTimes(later, serverNow()) : {}
  const from = useLocation({ select: ({ href }) => href })
  const frozen = useCluster().clusterStatus?.freeze ?? null
  const signedIn = useSession()?.session?.mode === 'signed-in'
  const cluster = useClusterId()
  const repeated = mayWait && signedIn ? scheduleSearchOf(plan) : null
  const { mayOverride } = plan
  const isOverridden = plan.checks.some(({ overridden }) => overridden)
  const off =
    whyNot(plan, { typed, root, frozen: frozen !== null, signedIn }, t) ?? (problem ? t(`run:${problem}`) : null)
  function start() {
    if (off !== null || view.busy) return
    view.start({
      ...(plan.confirm === null ? {} : { confirm: typed.trim() }),
      ...(plan.needsRoot ? { root: toRootCredentials(root) } : {}),
      ...(startAt && { planned: startAt }),
      ...(planned ? { planned } : {}),
    })
    setRoot(emptyRootCredentials)
  }
  const { pressEarly, isPressDue } = view
  const onPressDue = useEffectEvent(start)
  useEffect(() => {
    if (isPressDue) onPressDue()
  }, [isPressDue])
  return (
    <form
      id={formId}
      className="grid max-w-160 gap-3"
      onSubmit={(event) => {
        event.preventDefault()
        if (view.isOutdated) pressEarly()
        else start()
      }}
    >
      {plan.confirm !== null && !plan.blocked && (
        <div className="max-w-88">
          {plan.declares !== null && <p className="pb-2 font-medium">{translateRunMessage(t, plan.declares)}</p>}
          {isOverridden && <p className="pb-2 font-medium">{t('run:overrideNote')}</p>}
          <TextField
            label={t('run:confirm', { text: quoted(plan.confirm) })}
            {...(plan.subject.kind !== 'guest' && /^\d+$/.test(plan.confirm) && { hint: t('run:confirmCount') })}
            value={typed}
            mono
            spellCheck={false}
            onChange={({ target }) => setTyped(target.value)}
          />
        </div>
      )}
      {plan.needsRoot && !plan.blocked && <RootFields given={root} onChange={setRoot} />}
      {later && (
        <Suspense fallback={null}>
          <LaterFields times={later} onChange={setLater} />
        </Suspense>
      )}
      {view.nothingStarted ? (
        <p className="text-sm text-ink-2">{t('run:startBack')}</p>
      ) : (
        <FormError error={view.startError} />
      )}
      <div className={stacked ? 'grid gap-2 *:[span]:grid' : 'flex flex-wrap items-center gap-2'}>
        <Button
          type="submit"
          variant="primary"
          wrap
          busy={view.busy}
          off={off}
          onClickCapture={view.isOutdated ? pressEarly : undefined}
        >
          {planned
            ? t('run:laterGo', { time: formatDateTime(planned.from, locale) })
            : (label ?? translateRunMessage(t, plan.title))}
        </Button>
        {mayOverride && !hasDetails && <Button onClick={() => view.override(mayOverride)}>{t('run:override')}</Button>}
        <div className={stacked ? 'grid auto-cols-fr grid-flow-col gap-2 empty:hidden *:[span]:grid' : 'contents'}>
          {mayWait && !plan.blocked && !isOverridden && !plan.effects?.some(({ kind }) => kind === 'erases-disk') && (
            <Button
              icon={later ? 'play' : 'clock'}
              off={needsPresence(plan) ? t(plan.declares === null ? 'run:laterOff' : 'run:laterDeclares') : null}
              onClick={() => setLater(later ? null : nextNight(serverNow()))}
            >
              {later ? t('run:laterNot') : translateRunMessage(t, { key: 'plan.schedule' })}
            </Button>
          )}
          {repeated && (later !== null || plan.blocked || needsPresence(plan)) && (
            <ButtonLink icon="calendar" {...paths.scheduleForm(cluster, repeated)}>
              {t('run:repeatedly')}
            </ButtonLink>
          )}
        </div>
        {children}
        {!signedIn && (
          <Link {...paths.signIn({ from })} onClick={openSignInDialog} className="link text-sm">
            {t('run:signIn')}
          </Link>
        )}
      </div>
    </form>
  )
}

/**
 * Whether a plan needs the user present, for manual steps or declarations, and so cannot be scheduled. The server
 * applies the same rule.
 */
const needsPresence = ({ steps, declares }: RunPlan): boolean =>
  declares !== null || steps.some(({ act }) => act.kind === 'person' || (act.kind === 'shell' && act.by === 'hand'))

/** Quotes a multi-word phrase, which would otherwise blend into the surrounding sentence. */
const quoted = (text: string) => (text.includes(' ') ? `“${text}”` : text)

type Now = { typed: string; root: RootCredentialInput; frozen: boolean; signedIn: boolean }

/** A short reason why the run cannot start. The details are above. */
function whyNot(plan: RunPlan, { typed, root, frozen, signedIn }: Now, t: T): string | null {
  if (!signedIn) return t('run:signInOff')
  if (frozen) return t('run:frozenOff')
  if (plan.checks.some(({ level }) => level === 'block')) return t('run:blockedOff')
  if (plan.missing.length > 0 && plan.blocked) return t('run:missingOff')
  if (plan.blocked) return t('run:blockedOff')
  if (plan.busyWith !== null) return t('run:busy')
  if (plan.confirm !== null && typed.trim() !== plan.confirm) return t('run:confirmOff', { text: quoted(plan.confirm) })
  if (plan.needsRoot && root.password === '') return t('run:rootOff')
  return null
}
