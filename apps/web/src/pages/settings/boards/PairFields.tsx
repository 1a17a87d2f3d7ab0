import { Link } from '@tanstack/react-router'
import { useState } from 'react'
import { api, invalidate, usePublicUrl } from '../../../api/index.ts'
import { useT } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import { TextField } from '../../../ui/index.ts'
import { OpenToDevices } from '../OpenToDevices.tsx'

type Pairing = {
  code: string
  name: string
  setCode: (code: string) => void
  setName: (name: string) => void
  pair: (board: string) => Promise<void>
}

export function usePairing(firstCode = ''): Pairing {
  const t = useT()
  const [code, setCode] = useState(firstCode)
  const [name, setName] = useState('')
  const pair = async (board: string) => {
    await api.approveBoardDevice({ body: { code, name: name.trim() === '' ? t('boards:deviceFirst') : name, board } })
    setCode('')
    setName('')
    await invalidate('listBoardDevices')
  }
  return { code, name, setCode, setName, pair }
}

/** The code that a tablet shows, and how it gets one. */
export function PairFields({ pairing, required = false }: { pairing: Pairing; required?: boolean }) {
  const t = useT()
  const address = usePublicUrl()
  return (
    <>
      <div className="pt-1.5 text-sm wrap-anywhere text-ink-2">
        {address === null ? (
          <>
            {t('boards:noDevicesHere')}
            <OpenToDevices />
          </>
        ) : (
          <p>{t('boards:noDevicesWhy', { address: `${address}/board` })}</p>
        )}
        <p>
          {t('boards:trust')}{' '}
          <Link {...paths.certificate()} className="link">
            {t('boards:trustGo')}
          </Link>
        </p>
      </div>
      <div className="grid grid-cols-2 items-end gap-4">
        <TextField
          ascii
          label={t('boards:code')}
          mono
          required={required}
          maxLength={20}
          autoCapitalize="characters"
          value={pairing.code}
          onChange={(event) => pairing.setCode(event.target.value.toUpperCase())}
        />
        <TextField
          label={t('boards:deviceName')}
          maxLength={60}
          placeholder={t('boards:deviceFirst')}
          value={pairing.name}
          onChange={(event) => pairing.setName(event.target.value)}
        />
      </div>
    </>
  )
}
