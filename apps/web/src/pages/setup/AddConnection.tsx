import type { Connection, PermissionCheck, ProbeReply, SetupNode } from '@steward/contracts'
import { type ReactNode, useEffect, useEffectEvent, useRef, useState } from 'react'
import { api, useSubmit } from '../../api/index.ts'
import { FormError } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { Button, Loading, UntrustedText, Section } from '../../ui/index.ts'
import { AddressForm, forgetTypedAddress, typedAddress } from './AddressForm.tsx'
import { CertificateConfirm } from './CertificateConfirm.tsx'
import { parseJoinInformation } from './join-information.ts'
import { PermissionReport } from './PermissionReport.tsx'
import { ReadingChoice } from './ReadingChoice.tsx'

/** `expected`: the fingerprint that came with the address, from PVE's join information or from the installer. */
type Stage =
  | { at: 'connecting' }
  | { at: 'address' }
  | { at: 'certificate'; probe: ProbeReply; expected: string | null; isInstalled: boolean }
  | { at: 'reading'; connection: Connection; address: string }
  | { at: 'done'; connection: Connection; check: PermissionCheck | null }

type Finish = { label: string; lead: string; go: () => Promise<void> }
type Props = {
  /** The number of preceding steps, for "2 of 4". */
  before: number
  /** The node that the installer has named. If it shows that certificate, address and certificate are not asked. */
  installed?: SetupNode | undefined
  /** If given, the account that creates the API token is also signed in, and this is the last step. */
  onSignedIn?: (connection: Connection) => Promise<void>
  finish: (connection: Connection) => Finish
}

/**
 * The wizard that connects a cluster (address, certificate, reading account, done), used at first start and for further
 * clusters.
 */
export function AddConnection({ before, installed, onSignedIn, finish }: Props) {
  const t = useT()
  const [stage, setStage] = useState<Stage>({ at: installed && !typedAddress() ? 'connecting' : 'address' })
  const step = (index: number) => t('setup:step', { at: before + index, all: before + 3 })
  const connect = async ({ host, port, certificate }: ProbeReply) => {
    const trust = certificate.trusted ? 'system' : certificate.fingerprint
    const connection = await api.createConnection({ body: { host, port, trust } })
    setStage({ at: 'reading', connection, address: `${host.includes(':') ? `[${host}]` : host}:${port}` })
  }
  const create = useSubmit(connect)
  const probeAction = useSubmit(async (typed: string) => {
    const isInstalled = typed === installed?.address
    const information = isInstalled ? installed : parseJoinInformation(typed)
    const probe = await api.probeAddress({ body: { address: information?.address ?? typed } })
    if (isInstalled && information?.fingerprint === probe.certificate.fingerprint.toUpperCase()) await connect(probe)
    else setStage({ at: 'certificate', probe, expected: information?.fingerprint ?? null, isInstalled })
  })
  const hasBegun = useRef(false)
  const begin = useEffectEvent(() => {
    if (installed && stage.at === 'connecting' && !hasBegun.current) probeAction.run(installed.address)
    hasBegun.current = true
  })
  useEffect(() => begin(), [])

  switch (stage.at) {
    case 'connecting':
    case 'address':
      if (stage.at === 'connecting' && !probeAction.error) return <Loading />
      return (
        <Section label={t('setup:addressTitle')} small={step(1)}>
          <AddressForm
            suggested={installed?.address ?? ''}
            busy={probeAction.busy}
            error={<FormError error={probeAction.error} />}
            onEnter={(address) => {
              setStage({ at: 'address' })
              probeAction.run(address)
            }}
          />
        </Section>
      )
    case 'certificate':
      return (
        <Section label={t('setup:certTitle')} small={step(2)}>
          <CertificateConfirm
            probe={stage.probe}
            expected={stage.expected}
            isInstalled={stage.isInstalled}
            busy={create.busy}
            error={<FormError error={create.error} />}
            onTrust={() => create.run(stage.probe)}
            onOther={() => setStage({ at: 'address' })}
          />
        </Section>
      )
    case 'reading':
      return (
        <Section label={t('setup:readTitle')} small={step(3)}>
          <p className="mb-4 flex flex-wrap items-center gap-x-3">
            <UntrustedText text={stage.address} mono />
            <Button variant="quiet" size="small" onClick={() => setStage({ at: 'address' })}>
              {t('setup:certOther')}
            </Button>
          </p>
          <ReadingChoice
            cluster={stage.connection.id}
            onSignedIn={
              onSignedIn &&
              (() => {
                forgetTypedAddress()
                return onSignedIn(stage.connection)
              })
            }
            onDone={(check) => {
              forgetTypedAddress()
              setStage({ at: 'done', connection: stage.connection, check })
            }}
          />
        </Section>
      )
    case 'done':
      return <Done check={stage.check} finish={finish(stage.connection)} />
  }
}

function Done({ check, finish }: { check: PermissionCheck | null; finish: Finish }): ReactNode {
  const t = useT()
  const go = useSubmit(finish.go)
  return (
    <>
      <Section label={t('setup:doneTitle')}>
        <div className="grid content-start gap-4">
          <p className="max-w-[56ch] text-xl leading-snug font-medium tracking-snug text-balance zh:max-w-[34em]">
            {finish.lead}
          </p>
          <div className="flex flex-wrap items-center gap-2">
            <Button variant="primary" busy={go.busy} onClick={() => go.run()}>
              {finish.label}
            </Button>
          </div>
          <FormError error={go.error} />
        </div>
      </Section>
      {check && (
        <Section label={t('setup:checkTitle')} small={t('setup:checkSmall')}>
          <PermissionReport check={check} />
        </Section>
      )}
    </>
  )
}
