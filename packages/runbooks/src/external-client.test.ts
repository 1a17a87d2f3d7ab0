import { expect, test } from 'vitest'
import { privateHostRemark } from './external-client.ts'

test('the form warns about a private address', () => {
  for (const host of ['10.99.0.1', '192.168.1.5', '172.20.0.1', 'localhost', '[fd00::1]'])
    expect(privateHostRemark(`http://${host}:8000/disk.qcow2`, {})?.params, host).toEqual({ host })
  for (const host of ['172.32.0.1', '10.example.org', 'cloud.debian.org', '1.1.1.1'])
    expect(privateHostRemark(`https://${host}/disk.qcow2`, {}), host).toBeNull()
  expect(privateHostRemark('http://10.99.0.1/disk.qcow2', { privateHosts: ['10.99.0.1'] })).toBeNull()
})
