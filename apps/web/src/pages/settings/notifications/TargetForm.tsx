import { isForPrograms, type NotificationTarget, type TargetChoices, type TestReply } from '@steward/contracts'
import { useNavigate } from '@tanstack/react-router'
import { type FormEvent, useState } from 'react'
import { api, invalidate, useSubmit } from '../../../api/index.ts'
import { FormError } from '../../../cluster/index.ts'
import { useSpeech } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import { newKey } from '../../../runs/index.ts'
import { Button, CheckField, FormBar, Mark, Quote, Section } from '../../../ui/index.ts'
import { RouteFields } from './RouteFields.tsx'
import { SentFields } from './SentFields.tsx'
import { ServiceFields } from './ServiceFields.tsx'
import { bodyOf, firstChoices } from './target-choices.ts'

const column = 'grid max-w-136 content-start gap-4'

export function TargetForm({ target }: { target: NotificationTarget | null }) {
  const { t, locale } = useSpeech()
  const navigate = useNavigate()
  const [id] = useState(() => target?.id ?? newKey())
  const [choices, setChoices] = useState<TargetChoices>(target ?? firstChoices(locale))
  const [secrets, setSecrets] = useState<Record<string, string>>({})
  const [reply, setReply] = useState<TestReply | null>(null)
  const change = (patch: Partial<TargetChoices>) => setChoices((before) => ({ ...before, ...patch }))

  const asked = () => ({
    params: { target: id },
    body: bodyOf(choices, secrets, t(`notifications:kind-${choices.kind}`)),
  })
  const save = useSubmit(async () => {
    await api.saveTarget(asked())
    await invalidate('listTargets')
    await navigate(paths.notifications())
  })
  const test = useSubmit(async () => {
    setReply(null)
    setReply(await api.testTarget(asked()))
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
      <Section label={t(isForPrograms(choices.kind) ? `notifications:kind-${choices.kind}` : 'notifications:problems')}>
        <div className={column}>
          {choices.kind === 'heartbeat' ? (
            <p className="text-sm text-ink-2">{t('notifications:heartbeatWhy')}</p>
          ) : choices.kind === 'homeassistant' ? (
            <>
              <p className="text-sm text-ink-2">{t('notifications:homeassistantWhy')}</p>
              <RouteFields
                route={choices.route}
                hasAreas={false}
                onChange={(patch) => change({ route: { ...choices.route, ...patch } })}
              />
            </>
          ) : (
            <SentFields choices={choices} onChange={change} />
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
              <Mark name={reply.sent ? 'ok' : 'critical'} />
              <span>
                {t(reply.sent ? 'notifications:tested' : 'notifications:testFailed')}{' '}
                <Quote text={reply.answer} max={300} mono />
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
