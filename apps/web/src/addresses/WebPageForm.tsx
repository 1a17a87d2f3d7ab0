import { normalizeWebPageUrl } from '@steward/pve-format'
import { useState } from 'react'
import type { ApiError } from '../api/index.ts'
import { DialogForm } from '../cluster/index.ts'
import { useT } from '../messages/index.ts'
import { Button, RadioField, TextField, UntrustedText } from '../ui/index.ts'

/** Users type `nas.local:5000`, as in a browser's address bar. */
const withScheme = (typed: string): string =>
  /^[a-z][a-z\d+.-]*:(?!\d+(\/|$))/i.test(typed) ? typed : `http://${typed}`

type Props = {
  title: string
  lead: string | undefined
  confirmed: string | null
  /** The likeliest first. */
  proposals: readonly string[]
  hint: string
  placeholder: string
  /** null removes the link. */
  submit: { run: (url: string | null) => void; busy: boolean; error: ApiError | null }
  onClose: () => void
}

/** A dialog for the address of a web page, which is shown in full before a user confirms it. */
export function WebPageForm({ confirmed, proposals, hint, placeholder, submit, ...dialog }: Props) {
  const t = useT()
  const [typed, setTyped] = useState(confirmed ?? proposals[0] ?? '')
  const [isInvalid, setInvalid] = useState(false)
  const run = () => {
    const url = normalizeWebPageUrl(withScheme(typed.trim()))
    setInvalid(url === null)
    if (url !== null) submit.run(url)
  }
  return (
    <DialogForm
      {...dialog}
      submit={{ ...submit, run }}
      action={t(proposals.includes(typed) ? 'webPage:confirm' : 'save')}
      aside={
        confirmed !== null && (
          <span className="ms-auto">
            <Button variant="quiet" onClick={() => !submit.busy && submit.run(null)}>
              {t('webPage:remove')}
            </Button>
          </span>
        )
      }
    >
      {proposals.length > 1 && (
        <fieldset className="text-sm">
          <legend className="font-medium">{t('webPage:proposals')}</legend>
          {proposals.map((url) => (
            <RadioField
              key={url}
              name="proposal"
              label={<UntrustedText text={url} max={120} />}
              checked={typed === url}
              onChange={() => setTyped(url)}
            />
          ))}
        </fieldset>
      )}
      <TextField
        ascii
        label={t('webPage:address')}
        hint={hint}
        error={isInvalid ? t('webPage:invalid') : null}
        inputMode="url"
        autoCapitalize="none"
        spellCheck={false}
        placeholder={placeholder}
        value={typed}
        onChange={(event) => setTyped(event.target.value)}
      />
    </DialogForm>
  )
}
