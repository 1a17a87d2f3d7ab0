import type { RunbookId } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { useMemo, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import { BulkBar, CreateMenu } from '../../actions/index.ts'
import { useSession } from '../../api/index.ts'
import { ClusterFrame, useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { useOfferedRunbooks } from '../../runs/index.ts'
import {
  Button,
  buttonClass,
  ButtonLink,
  EmptyState,
  Icon,
  IconButton,
  PageHead,
  Popover,
  popoverItemClass,
  WithRunStrings,
} from '../../ui/index.ts'
import { fitColumns, useColumnChoice } from './column-choice.ts'
import { FilterMenu } from './FilterMenu.tsx'
import { GuestTable } from './GuestTable.tsx'
import { Groupings, GuestTools } from './GuestTools.tsx'
import { savePointGuests } from './save-point-guests.ts'
import { type GuestSelection, useGuestSelection } from './use-guest-selection.ts'
import { type GuestView, useGuestView } from './use-guest-view.ts'
import { useIsPhone, useWidth } from './use-width.ts'

export function GuestsPage() {
  const t = useT()
  const view = useGuestView()
  const picks = useGuestSelection(view)
  const columns = useColumnChoice()
  const isPhone = useIsPhone()
  const [head, width] = useWidth()
  const showsNode = view.nodes > 1 && view.grouping !== 'node'
  const layout = useMemo(
    () => fitColumns(showsNode ? ['node', ...columns.chosen] : columns.chosen, width ?? 0),
    [showsNode, columns.chosen, width],
  )
  const searchField = useRef<HTMLInputElement>(null)
  const [isSearching, setSearching] = useState(false)
  const canPick = useIsOffered('guest-power')
  const isEmpty = view.all.length === 0
  const canSave = useIsOffered('save-point') && !isEmpty
  const canCreate = useIsOffered('vm-create')
  const savePoint = paths.askRun(useClusterId(), { runbook: 'save-point', ...savePointGuests(view.rows, picks.chosen) })
  const search = () => {
    // Phones only open their keyboard during the press.
    flushSync(() => setSearching(true))
    searchField.current?.focus()
  }
  return (
    <>
      <div ref={head} className="flex items-start justify-between gap-4 max-sm:-mb-2">
        <PageHead title={t('guests:title')} />
        {isPhone ? (
          <div className="-me-2 -mt-2 flex">
            {picks.selecting ? (
              <Button onClick={() => picks.setSelecting(false)}>{t('guests:selectEnd')}</Button>
            ) : (
              <IconButton icon="search" label={t('guests:search')} onClick={search} />
            )}
            <PhoneMenu view={view} picks={canPick ? picks : null} savePoint={canSave ? savePoint : null} />
            {canCreate && <CreateMenu variant="quiet" short />}
          </div>
        ) : (
          <div className="flex gap-2">
            {/* Users who can select guests create a save point from the selection's actions instead. */}
            {canSave && !canPick && <ButtonLink {...savePoint}>{t('guests:savePoint')}</ButtonLink>}
            {canCreate && <CreateMenu variant="primary" />}
          </div>
        )}
      </div>
      <ClusterFrame source={view.source}>
        {isEmpty ? (
          <EmptyState title={t('guests:none')}>{t('guests:noneWhy')}</EmptyState>
        ) : (
          <>
            <GuestTools
              view={view}
              columns={columns}
              layout={layout}
              isPhone={isPhone}
              isSearching={isSearching}
              searchField={searchField}
            />
            {view.rows.length === 0 ? (
              <EmptyState
                title={t('guests:noneFits')}
                action={<Button onClick={view.clear}>{t('guests:clear')}</Button>}
              />
            ) : (
              width !== null && (
                <GuestTable view={view} layout={layout} isPhone={isPhone} picks={canPick ? picks : null} />
              )
            )}
            {picks.chosen.length > 0 && (
              <WithRunStrings>
                <BulkBar chosen={picks.chosen} hidden={picks.hidden} onClear={picks.clear} />
              </WithRunStrings>
            )}
          </>
        )}
      </ClusterFrame>
    </>
  )
}

function useIsOffered(runbook: RunbookId): boolean {
  const isSignedIn = useSession()?.session?.mode === 'signed-in'
  return useOfferedRunbooks().has(runbook) && isSignedIn
}

type MenuProps = { view: GuestView; picks: GuestSelection | null; savePoint: ReturnType<typeof paths.askRun> | null }

/** The overflow menu on phones, with everything that is rarely needed. */
function PhoneMenu({ view, picks, savePoint }: MenuProps) {
  const t = useT()
  return (
    <Popover
      side="end"
      className={buttonClass({ variant: 'quiet', square: true })}
      label={t('guests:filterAndMore')}
      trigger={<Icon name="filter" />}
    >
      {(close) => (
        <div className="grid divide-y divide-line">
          <div className="empty:hidden">
            {picks && !picks.selecting && (
              <button
                type="button"
                className={popoverItemClass}
                onClick={() => {
                  picks.setSelecting(true)
                  close()
                }}
              >
                {t('guests:selectSome')}
              </button>
            )}
            {savePoint && (
              <Link {...savePoint} className={popoverItemClass}>
                {t('guests:savePoint')}
              </Link>
            )}
          </div>
          <FilterMenu view={view} />
          <div>
            <Groupings view={view} onChosen={close} />
          </div>
        </div>
      )}
    </Popover>
  )
}
