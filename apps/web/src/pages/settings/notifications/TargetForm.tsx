import {
  isMachineReadTarget,
  type NotificationTarget,
  type TargetSettings,
  type TestNotificationReply,
} from '@steward/contracts'
import { useNavigate } from '@tanstack/react-router'
import { type FormEvent, useState } from 'react'
import { api, invalidate, useSubmit } from '../../../api/index.ts'
import { FormError } from '../../../cluster/index.ts'
import { useLocale } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import { newIdempotencyKey } from '../../../runs/index.ts'
import { Button, CheckField, FormBar, StatusIcon, UntrustedText, Section } from '../../../ui/index.ts'
import { DeliveryFields } from './DeliveryFields.tsx'
import { ProblemFilterFields } from './ProblemFilterFields.tsx'
import { ServiceFields } from './ServiceFields.tsx'
import { targetRequestBody, newTargetSettings } from './target-choices.ts'

const column = 'grid max-w-136 content-start gap-4'

export function TargetForm({ target }: { target: NotificationTarget | null }) {
  const { t, locale } = useLocale()
  const navigate = useNavigate()
  const [id] = useState(() => target?.id ?? newIdempotencyKey())
  const [choices, setChoices] = useState<TargetSettings>(target ?? newTargetSettings(locale))
  const [secrets, setSecrets] = useState<Record<string, string>>({})
  const [reply, setReply] = useState<TestNotificationReply | null>(null)
  const change = (patch: Partial<TargetSettings>) => setChoices((before) => ({ ...before, ...patch }))

  const request = () => ({
    params: { target: id },
    body: targetRequestBody(choices, secrets, t(`notifications:kind-${choices.kind}`)),
  })
  const save = useSubmit(async () => {
    await api.saveTarget(request())
    await invalidate('listTargets')
    await navigate(paths.notifications())
  })
  const test = useSubmit(async () => {
    setReply(null)
    setReply(await api.testTarget(request()))
  })
  const onSubmit = (event: FormEvent) => {
    event.preventDefault()
    if (!save.busy) save.run()
  }
  return (
    <form onSubmit={onSubmit}>
      <Section label={t('notifications:target')} heavy>
        <div className={column}>
          <ServiceFields target={target} choices={choices} onChange={change} secrets={secrets} onSecrets={setSecrets} />
        </div>
      </Section>
      <Section
        label={t(isMachineReadTarget(choices.kind) ? `notifications:kind-${choices.kind}` : 'notifications:problems')}
      >
        <div className={column}>
          {choices.kind === 'heartbeat' ? (
            <p className="text-sm text-ink-2">{t('notifications:heartbeatWhy')}</p>
          ) : choices.kind === 'homeassistant' ? (
            <>
              <p className="text-sm text-ink-2">{t('notifications:homeassistantWhy')}</p>
              <ProblemFilterFields
                route={choices.route}
                hasAreas={false}
                onChange={(patch) => change({ route: { ...choices.route, ...patch } })}
              />
            </>
          ) : (
            <DeliveryFields choices={choices} onChange={change} />
          )}
          <CheckField
            label={t('notifications:enabled')}
            checked={choices.enabled}
            onChange={(event) => change({ enabled: event.target.checked })}
          />
        </div>
      </Section>
      <FormBar>
        <div className="grid gap-2">
          <FormError error={save.error ?? test.error} />
          {reply && (
            <p className="flex gap-1.75 text-sm *:[svg]:mt-[0.25em]" role="status">
              <StatusIcon name={reply.sent ? 'ok' : 'critical'} />
              <span>
                {t(reply.sent ? 'notifications:tested' : 'notifications:testFailed')}{' '}
                <UntrustedText text={reply.answer} max={300} mono />
                {reply.isPrivate && <span className="block">{t('allowPrivate')}</span>}
              </span>
            </p>
          )}
          <div className="flex flex-wrap items-center gap-2">
            <Button type="submit" variant="primary" busy={save.busy}>
              {t('save')}
            </Button>
            <Button busy={test.busy} onClick={() => test.run()}>
              {t('notifications:test')}
            </Button>
          </div>
        </div>
      </FormBar>
    </form>
  )
}
