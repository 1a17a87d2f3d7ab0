import { randomBytes, scrypt, timingSafeEqual } from 'node:crypto'
import { promisify } from 'node:util'

const derive = promisify<string, Buffer, number, Buffer>(scrypt)
const bytes = 32

/** A PIN is short, so its hash is slow, and devices are locked after wrong attempts. */
export async function hashPin(pin: string): Promise<string> {
  const salt = randomBytes(16)
  return `${salt.toString('hex')}.${(await derive(pin, salt, bytes)).toString('hex')}`
}

export async function verifyPin(pin: string, hash: string): Promise<boolean> {
  const [salt = '', expected = ''] = hash.split('.')
  return timingSafeEqual(await derive(pin, Buffer.from(salt, 'hex'), bytes), Buffer.from(expected, 'hex'))
}
