import { useState } from 'react'
import { api } from '../../../api/index.ts'
import { FormError } from '../../../cluster/index.ts'
import { useT } from '../../../messages/index.ts'
import { Button, CheckField, CodeLine, KeyValues, Notice, UntrustedText } from '../../../ui/index.ts'
import type { StepProps } from './step-props.ts'
import { useSshAccessMutation } from './use-ssh-access-mutation.ts'

/**
 * The host key step: the user compares the key on the node before the first connection, and again whenever it changes.
 */
export function KeyStep(props: StepProps) {
  const t = useT()
  const { hostKey, seenHostKey, state } = props.node
  const keys = [
    { label: t('channel:keyConfirmed'), key: hostKey },
    { label: t('channel:keyShown'), key: seenHostKey },
  ]
  return (
    <>
      {state === 'host-key-changed' && <Notice tone="critical">{t('channel:changedWhy')}</Notice>}
      <KeyValues
        rows={keys.flatMap(({ label, key }) =>
          key === null ? [] : [{ label, value: <UntrustedText text={key} max={80} mono /> }],
        )}
      />
      {/* A confirmation for one key does not apply to another. */}
      {props.isNow && seenHostKey !== null && <Compare key={seenHostKey} {...props} fingerprint={seenHostKey} />}
    </>
  )
}

function Compare({ cluster, node, commands, onDone, fingerprint }: StepProps & { fingerprint: string }) {
  const t = useT()
  const [same, setSame] = useState(false)
  const params = { cluster, node: node.node }
  const confirm = useSshAccessMutation(cluster, onDone)
  const probeAction = useSshAccessMutation(cluster, onDone)
  const isChanged = node.state === 'host-key-changed'
  return (
    <>
      <div>
        <p className="text-sm text-ink-2">{t('channel:keyCompare')}</p>
        <CodeLine command={commands.compare} />
      </div>
      <CheckField label={t('channel:keySame')} checked={same} onChange={(event) => setSame(event.target.checked)} />
      <FormError error={confirm.error ?? probeAction.error} />
      <div className="flex flex-wrap items-center gap-2">
        <Button
          variant={isChanged ? 'danger' : 'primary'}
          busy={confirm.busy}
          off={same ? null : t('channel:keyFirst')}
          onClick={() => confirm.run(() => api.confirmHostKey({ params, body: { fingerprint } }))}
        >
          {t(isChanged ? 'channel:changedGo' : 'channel:keyGo')}
        </Button>
        <Button
          variant="quiet"
          busy={probeAction.busy}
          onClick={() =>
            probeAction.run(() => api.setUpChannel({ params, body: { host: node.host, port: node.port } }))
          }
        >
          {t('channel:lookAgain')}
        </Button>
      </div>
    </>
  )
}
