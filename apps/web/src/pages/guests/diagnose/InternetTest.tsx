import { useState } from 'react'
import { useSession } from '../../../api/index.ts'
import { useT } from '../../../messages/index.ts'
import { useUrlSearch } from '../../../routes/index.ts'
import { Button, TextField } from '../../../ui/index.ts'
import type { DiagnosisSource } from './use-diagnosis.ts'

const storageKey = 'steward.internet-target'

function rememberedTarget(): string | null {
  try {
    return localStorage.getItem(storageKey)
  } catch {
    return null
  }
}

function rememberTarget(target: string): void {
  try {
    localStorage.setItem(storageKey, target)
  } catch {
    // Without storage, the next visit proposes the default again.
  }
}

const isTarget = (text: string) => Number(/^[a-z\d][a-z\d.-]{0,252}:([1-9]\d*)$/i.exec(text)?.[1]) <= 65_535

/** The only check that leaves the local network, so it names its target and waits for a press. */
export function InternetTest({ source: { again, screen, isChecking } }: { source: DiagnosisSource }) {
  const t = useT()
  const { change } = useUrlSearch()
  const isDemo = Boolean(useSession()?.demo)
  const [typed, setTyped] = useState(() =>
    isDemo ? 'internet.demo.test:443' : (rememberedTarget() ?? 'example.org:443'),
  )
  const [isRefused, setRefused] = useState(false)
  return (
    <form
      className="grid justify-items-start gap-2 pt-2"
      onSubmit={(event) => {
        event.preventDefault()
        const internetTarget = typed.trim()
        setRefused(!isTarget(internetTarget))
        if (!isTarget(internetTarget)) return
        if (!isDemo) rememberTarget(internetTarget)
        // The result is a link in the network's path.
        change({ symptom: 'network' })
        again({ internetTarget, screen })
      }}
    >
      <TextField
        label={t('diagnose:target')}
        ascii
        autoCapitalize="none"
        spellCheck={false}
        value={typed}
        error={isRefused ? t('diagnose:badTarget') : undefined}
        onChange={({ target }) => setTyped(target.value)}
      />
      <Button type="submit" busy={isChecking}>
        {t('diagnose:test')}
      </Button>
    </form>
  )
}
