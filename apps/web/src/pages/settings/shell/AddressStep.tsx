import { useState } from 'react'
import { api } from '../../../api/index.ts'
import { Form } from '../../../cluster/index.ts'
import { useT } from '../../../messages/index.ts'
import { Disclosure, UntrustedText, TextField } from '../../../ui/index.ts'
import type { StepProps } from './step-props.ts'
import { useSshAccessMutation } from './use-ssh-access-mutation.ts'

export function AddressStep(props: StepProps) {
  const t = useT()
  const { node, isNow } = props
  // A form that was filled from one address is not shown for another.
  const form = <AddressForm key={`${node.host} ${node.port}`} {...props} />
  if (isNow) return form
  return (
    <>
      <p className="text-sm">
        <UntrustedText text={`${node.user}@${node.host}:${node.port}`} max={280} mono />
      </p>
      <Disclosure summary={t('channel:change')}>
        <p className="text-ink-2">{t('channel:changeWhy')}</p>
        {form}
      </Disclosure>
    </>
  )
}

function AddressForm({ cluster, node, onDone }: StepProps) {
  const t = useT()
  const [host, setHost] = useState(node.host)
  const [port, setPort] = useState(String(node.port))
  const [isPortWrong, setPortWrong] = useState(false)
  const act = useSshAccessMutation(cluster, onDone)
  const run = () => {
    const body = { host: host.trim(), port: Number(port) }
    const wrong = body.port < 1 || body.port > 65_535
    setPortWrong(wrong)
    if (!wrong && body.host !== '') act.run(() => api.setUpChannel({ params: { cluster, node: node.node }, body }))
  }
  return (
    <Form submit={{ ...act, run }} action={t('channel:look')} variant={node.state === 'off' ? 'primary' : 'plain'}>
      <div className="grid max-w-136 grid-cols-[minmax(0,1fr)_7rem] items-start gap-3">
        <TextField
          ascii
          label={t('channel:host')}
          mono
          maxLength={253}
          value={host}
          onChange={(e) => setHost(e.target.value)}
        />
        <TextField
          label={t('channel:port')}
          mono
          inputMode="numeric"
          value={port}
          error={isPortWrong ? t('channel:portWrong') : null}
          onChange={(e) => setPort(e.target.value.replace(/\D/g, '').slice(0, 5))}
        />
      </div>
      <p className="text-sm text-ink-2">{t('channel:lookWhy')}</p>
    </Form>
  )
}
