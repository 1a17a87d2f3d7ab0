import type { Board, BoardTile } from '@steward/contracts'
import { chooseLocale, languages, locales } from '@steward/messages'
import { useNavigate, useSearch } from '@tanstack/react-router'
import { type FormEvent, useState } from 'react'
import { api, invalidate, apiQuery, queryClient, useSubmit } from '../../../api/index.ts'
import { FormError } from '../../../cluster/index.ts'
import { useLocale, useT } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import { newIdempotencyKey } from '../../../runs/index.ts'
import { Button, CheckField, FormBar, Loading, Section, SelectField, TextField } from '../../../ui/index.ts'
import { NoticeList } from './NoticeList.tsx'
import { PairFields, usePairing } from './PairFields.tsx'
import { Preview, useBoardPreview } from './Preview.tsx'
import { suggestTiles } from './suggest.ts'
import { TileList } from './TileList.tsx'
import { useTileSubjects } from './use-subjects.ts'
import { toTileInput } from './tile-input.ts'

/** A new board starts with tiles for running guests: changing them is easier than beginning with nothing. */
export function NewBoard() {
  const { running, isLoading } = useTileSubjects()
  return isLoading ? (
    <Loading rows={6} />
  ) : (
    <BoardForm saved={null} first={() => suggestTiles(running, newIdempotencyKey)} />
  )
}

const readUnready = async (board: string) =>
  (await api.listBoardAccess({ params: { board } })).filter(({ state }) => state !== 'ready')

/** Creates the board's tokens. A failure is ignored here: the board's page reports it and offers alternatives. */
async function makeTokens(board: string): Promise<void> {
  const missing = await readUnready(board)
  await Promise.allSettled(missing.map(({ cluster }) => api.makeBoardAccess({ params: { board, cluster } })))
}

/** A board's tokens cover exactly these guests. */
const guestsWithButtons = ({ tiles }: Board): string =>
  JSON.stringify(
    [
      ...new Set(
        tiles.flatMap(({ actions, watches }) =>
          watches.flatMap(({ kind, cluster, id }) =>
            kind === 'guest' && actions.length > 0 ? `${cluster} ${id}` : [],
          ),
        ),
      ),
    ].toSorted(),
  )

type Props = { saved: Board | null; /** The tiles of a new one. */ first?: () => BoardTile[] }

export function BoardForm({ saved, first = () => [] }: Props) {
  const { t, locale } = useLocale()
  const navigate = useNavigate()
  const [board, setBoard] = useState<Board>(
    () =>
      saved ?? {
        id: newIdempotencyKey(),
        name: t('boards:nameFirst'),
        locale,
        notices: [],
        tiles: first(),
        version: 0,
        hasPin: false,
      },
  )
  const preview = useBoardPreview(board)
  const [pin, setPin] = useState('')
  const pairing = usePairing(useSearch({ strict: false }).code)
  const [makesToken, setMakesToken] = useState(true)
  const pairs = saved === null && pairing.code.trim() !== ''
  const [result, setResult] = useState<'saved' | 'boards:savedWithoutToken' | null>(null)
  const change = (patch: Partial<Board>) => {
    setBoard({ ...board, ...patch })
    setResult(null)
  }
  const allowsActions = board.tiles.some(({ actions }) => actions.length > 0)
  const needsToken = allowsActions && (saved === null || guestsWithButtons(board) !== guestsWithButtons(saved))
  const isWhole =
    board.name.trim() !== '' && board.tiles.every(({ name, watches }) => name.trim() && watches.length > 0)

  const submit = useSubmit(async (version: number) => {
    const { id, hasPin: _, ...typed } = board
    const notices = typed.notices.filter(({ text }) => text.trim() !== '')
    await api.saveBoard({
      params: { board: id },
      body: {
        ...typed,
        tiles: typed.tiles.map(toTileInput),
        notices,
        version,
        ...(allowsActions && pin !== '' && { pin }),
      },
    })
    // If the code is wrong, the next press saves this version again.
    setBoard({ ...board, version: version + 1, hasPin: board.hasPin || pin !== '' })
    setPin('')
    if (needsToken && makesToken) await makeTokens(id)
    setResult(allowsActions && (await readUnready(id)).length > 0 ? 'boards:savedWithoutToken' : 'saved')
    if (pairs) await pairing.pair(id)
    await invalidate('listBoards', 'listBoardAccess')
    if (saved === null) await navigate(paths.board(id))
  })
  const others = async () =>
    (await queryClient.fetchQuery({ ...apiQuery('listBoards'), staleTime: 0 })).find(({ id }) => id === board.id)
  const onSubmit = (event: FormEvent) => {
    event.preventDefault()
    if (!submit.busy && isWhole) submit.run(board.version)
  }
  return (
    <form onSubmit={onSubmit}>
      <Section label={t('boards:preview')} heavy>
        <Preview preview={preview} />
      </Section>
      <Section label={t('boards:tiles')}>
        <TileList preview={preview} tiles={board.tiles} onChange={(tiles) => change({ tiles })} />
      </Section>
      <Section label={t('boards:notices')}>
        <NoticeList notices={board.notices} onChange={(notices) => change({ notices })} />
      </Section>
      <Section label={t('boards:board')}>
        <div className="grid max-w-136 content-start gap-4 sm:grid-cols-2">
          <OwnFields board={board} onChange={change} pin={allowsActions ? pin : null} onPin={setPin} />
        </div>
      </Section>
      {saved === null && (
        <Section label={t('boards:pair')} small={t('boards:pairLater')}>
          <div className="grid max-w-136 content-start gap-4">
            <PairFields pairing={pairing} />
          </div>
        </Section>
      )}
      {needsToken && (
        <Section label={t('boards:access')}>
          <p className="py-1.5 text-sm text-ink-2">{t('boards:accessLead')}</p>
          <CheckField
            label={t('boards:accessMake')}
            checked={makesToken}
            onChange={({ target }) => setMakesToken(target.checked)}
          />
        </Section>
      )}
      <FormBar>
        <div className="grid gap-2">
          {!isWhole && <p className="text-sm text-ink-2">{t('boards:notYet')}</p>}
          <FormError error={submit.error} />
          <div className="flex flex-wrap items-center gap-2">
            <Button type="submit" variant="primary" busy={submit.busy}>
              {t(saved ? 'save' : pairs ? 'boards:createAndPair' : 'boards:create')}
            </Button>
            {saved && submit.error === null && result && (
              <span className="text-sm text-ink-3" role="status">
                {t(result)}
              </span>
            )}
            {submit.error?.code === 'board-changed' && (
              <>
                <Button
                  onClick={() => {
                    void others().then((theirs) => theirs && setBoard(theirs))
                    submit.forget()
                  }}
                >
                  {t('boards:takeTheirs')}
                </Button>
                <Button onClick={() => void others().then((theirs) => submit.run(theirs?.version ?? 0))}>
                  {t('boards:keepMine')}
                </Button>
              </>
            )}
          </div>
        </div>
      </FormBar>
    </form>
  )
}

type OwnFieldsProps = {
  board: Board
  onChange: (patch: Partial<Board>) => void
  /** null: no tile allows an action, so no PIN is needed. */
  pin: string | null
  onPin: (pin: string) => void
}

/** The board's name, language and PIN. */
function OwnFields({ board, onChange, pin, onPin }: OwnFieldsProps) {
  const t = useT()
  return (
    <>
      <TextField
        label={t('boards:name')}
        value={board.name}
        maxLength={60}
        required
        onChange={(event) => onChange({ name: event.target.value })}
      />
      <SelectField
        label={t('boards:language')}
        value={board.locale}
        onChange={({ target: { value } }) => onChange({ locale: chooseLocale([value]) })}
      >
        {locales.map((value) => (
          <option key={value} value={value}>
            {languages[value].name}
          </option>
        ))}
      </SelectField>
      {pin !== null && (
        <TextField
          label={t('boards:pin')}
          hint={t(board.hasPin ? 'boards:pinKept' : 'boards:pinWhy')}
          type="password"
          inputMode="numeric"
          autoComplete="new-password"
          pattern="\d{4,12}"
          maxLength={12}
          required={!board.hasPin}
          value={pin}
          onChange={(event) => onPin(event.target.value.replaceAll(/\D/g, ''))}
        />
      )}
    </>
  )
}
