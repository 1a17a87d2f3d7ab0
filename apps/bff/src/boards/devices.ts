import { createHash, randomBytes, randomInt } from 'node:crypto'
import PQueue from 'p-queue'
import { AppError, TooManyAttempts } from '../runtime/app-error.ts'
import { unixSeconds, type Clock } from '../runtime/clock.ts'
import type { InternalRuleInput } from '@steward/diagnostics'
import { isWriteFailure } from '../data/store/deferred-writes.ts'
import type { SecretCipher } from '../data/store/secret-cipher.ts'
import type { HouseholdBoardStore, StoredDevice } from '../data/store/tables/boards.ts'
import { deviceKeyGenerationOf, newDeviceKey } from './device-keys.ts'

/** The alphabet of pairing codes, without characters that look alike from three metres away. */
const signs = 'ABCDEFGHJKLMNPQRSTUVWXYZ23456789'
const waitsSec = 15 * 60
/** The most devices that may wait for pairing, per address and in total. More would be abuse. */
const maxWaiting = { each: 5, all: 200 }
/** The grace period for a device's old key: a response may still be in flight when the next key is already in use. */
const graceSec = 60

export type BoardDeviceService = {
  /** Called at each visit; returns the device and its new key. */
  open(key: string | undefined, address: string): Promise<{ device: StoredDevice; key: string }>
  /** Called between visits; null if the device no longer exists. */
  find(key: string | undefined): Promise<StoredDevice | null>
  approve(code: string, name: string, board: string): Promise<StoredDevice>
  /** Checks a PIN that was typed on a device, one at a time however many arrive at once. */
  tryPin(id: string, isRight: () => Promise<boolean>): Promise<PinCheckResult>
  remove(id: string): Promise<void>
  /** Unpairs all devices after Steward's data was rolled back, and returns their names. */
  unpairAll(): Promise<string[]>
  /** Devices whose key was copied, as rule input: the same object while nothing has changed. */
  locked(): InternalRuleInput['lockedDevices']
}
export type PinCheckResult =
  | { isRight: true }
  | { isRight: false; triesLeft: number }
  /** `isNew`: this attempt has locked the device. */
  | { isRight: false; until: number; isNew: boolean }

/** After this many wrong PINs the device is locked, twice as long after each further one. */
const freeTries = 5
const firstLockSec = 5 * 60
const longestLockSec = 86_400

const hash = (key: string) => createHash('sha256').update(key).digest('hex')
const newCode = () => Array.from({ length: 6 }, () => signs[randomInt(signs.length)]).join('')

type Deps = {
  store: HouseholdBoardStore
  clock: Clock
  seal: SecretCipher
  /** A device has shown a key that is newer than the stored one, and all devices were unpaired. */
  onRollback: (unpaired: string[]) => Promise<void>
}

/**
 * Manages the wall tablets that show boards. Each visit rotates a tablet's key. If an older key is used again, it was
 * copied, and both devices are locked until an administrator has checked. A key newer than the stored one means that
 * Steward's data was rolled back.
 */
export function createBoardDeviceService({ store, clock, seal, onRollback }: Deps): BoardDeviceService {
  let locked: InternalRuleInput['lockedDevices'] = { value: [], readAt: unixSeconds(clock), call: 'seen by Steward' }
  async function noteLocked() {
    const value = (await store.devices()).flatMap(({ id, name, isLocked }) => (isLocked ? [{ id, name }] : []))
    if (value.map(({ id }) => id).join() !== locked.value.map(({ id }) => id).join())
      locked = { ...locked, value, readAt: unixSeconds(clock) }
  }
  // One at a time: a read that began before the key changed, or before an administrator unlocked the device, would
  // write the old state back.
  const turns = new PQueue({ concurrency: 1 })

  async function known(key: string | undefined): Promise<StoredDevice | null> {
    if (key === undefined) return null
    const [now, hashed] = [unixSeconds(clock), hash(key)]
    const all = await store.devices()
    const device = all.find(({ id }) => key.startsWith(`${id}.`))
    if (!device || (device.board === null && now - device.createdAt > waitsSec)) return null
    if (deviceKeyGenerationOf(seal, key) > device.keyGeneration) {
      await onRollback(await unpairAll())
      return null
    }
    const isOld = device.keyHash !== hashed
    const isLate = device.oldKeyHash === hashed && (device.keyUsedAt === null || now - device.keyUsedAt <= graceSec)
    const isCopied = isOld && !isLate
    return {
      ...device,
      lastSeenAt: now,
      keyUsedAt: isOld ? device.keyUsedAt : (device.keyUsedAt ?? now),
      isLocked: device.isLocked || isCopied,
    }
  }

  void turns.add(noteLocked)
  return {
    locked: () => locked,
    open: (key, address) => turns.add(() => open(key, address)),
    find: (key) => turns.add(() => find(key)),
    approve: (code, name, board) => turns.add(() => approve(code, name, board)),
    tryPin: (id, isRight) => turns.add(() => tryPin(id, isRight)),
    unpairAll: () => turns.add(unpairAll),
    // Queued too: a read in progress would otherwise re-create the device.
    remove: (id) =>
      turns.add(async () => {
        await store.removeDevice(id)
        await noteLocked()
      }),
  }

  /** Unpairs every device: one that was lost and removed since the restored state would otherwise be paired again. */
  async function unpairAll(): Promise<string[]> {
    const all = await store.devices()
    for (const { id } of all) await store.removeDevice(id)
    await noteLocked()
    return all.flatMap(({ board, name }) => (board === null ? [] : [name]))
  }

  /** On a full disk the board is still shown. Returns whether the device was saved. */
  async function trySave(device: StoredDevice): Promise<boolean> {
    try {
      await store.saveDevice(device)
      return true
    } catch (error) {
      if (isWriteFailure(error)) return false
      throw error
    }
  }

  async function tryPin(id: string, isRight: () => Promise<boolean>): Promise<PinCheckResult> {
    const device = (await store.devices()).find((candidate) => candidate.id === id)
    if (!device) throw new AppError('signed-out', 'This device is not paired any more.')
    const now = unixSeconds(clock)
    // A clock that was set back must not lock a device forever.
    if (device.pinLockedUntil > now && device.pinLockedUntil <= now + longestLockSec)
      return { isRight: false, until: device.pinLockedUntil, isNew: false }
    if (await isRight()) {
      if (device.wrongPins > 0) await store.saveDevice({ ...device, wrongPins: 0, pinLockedUntil: 0 })
      return { isRight: true }
    }
    const wrongPins = device.wrongPins + 1
    const lockSec = Math.min(firstLockSec * 2 ** (wrongPins - freeTries), longestLockSec)
    const pinLockedUntil = wrongPins < freeTries ? 0 : now + lockSec
    await store.saveDevice({ ...device, wrongPins, pinLockedUntil })
    return pinLockedUntil === 0
      ? { isRight: false, triesLeft: freeTries - wrongPins }
      : { isRight: false, until: pinLockedUntil, isNew: true }
  }

  async function open(key: string | undefined, address: string) {
    const before = await known(key)
    const now = unixSeconds(clock)
    const id = before?.id ?? randomBytes(12).toString('hex')
    const keyGeneration = (before?.keyGeneration ?? 0) + 1
    const next = newDeviceKey(seal, id, keyGeneration)
    if (before) {
      // A locked device gets no new key.
      const device = before.isLocked
        ? before
        : { ...before, keyHash: hash(next), oldKeyHash: hash(key ?? ''), keyGeneration, keyUsedAt: null }
      const isSaved = await trySave(device)
      if (device.isLocked) await noteLocked()
      return { device, key: before.isLocked || !isSaved ? (key ?? next) : next }
    }
    const waiting = (await store.devices()).filter(({ board }) => board === null)
    const old = waiting.filter(({ createdAt }) => now - createdAt > waitsSec)
    for (const other of old) await store.removeDevice(other.id)
    const left = waiting.filter((other) => !old.includes(other))
    if (left.length >= maxWaiting.all || left.filter((other) => other.address === address).length >= maxWaiting.each)
      throw new TooManyAttempts('Too many devices are waiting to be paired. Try again in 15 minutes.')
    const device: StoredDevice = {
      id,
      createdAt: now,
      name: '',
      board: null,
      code: newCode(),
      keyHash: hash(next),
      oldKeyHash: null,
      keyGeneration,
      keyUsedAt: null,
      lastSeenAt: now,
      isLocked: false,
      address,
      wrongPins: 0,
      pinLockedUntil: 0,
    }
    await store.saveDevice(device)
    return { device, key: next }
  }

  async function find(key: string | undefined) {
    const device = await known(key)
    if (device) await trySave(device)
    if (device?.isLocked) await noteLocked()
    return device
  }

  async function approve(code: string, name: string, board: string) {
    const typed = code.toUpperCase().replaceAll(/[^A-Z0-9]/g, '')
    const now = unixSeconds(clock)
    const device = (await store.devices()).find((candidate) => candidate.board === null && candidate.code === typed)
    if (!device || now - device.createdAt > waitsSec)
      throw new AppError('not-found', 'No device shows this code. Open /board there again.', {
        reason: { key: 'device-code-unknown' },
      })
    const approved = { ...device, name, board }
    await store.saveDevice(approved)
    return approved
  }
}
