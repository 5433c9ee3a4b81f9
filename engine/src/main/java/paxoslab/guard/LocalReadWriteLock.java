package paxoslab.guard;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/**
 * Replaces {@link ReentrantReadWriteLock} in a student's code. It consists of two {@link
 * LocalLock}s. They needn't keep other tasks out, because only one task runs at a time and no task
 * may wait while it holds a lock. But as in Java, a task that holds only the read lock doesn't get
 * the write lock. Each node's class loader defines its own copy of this class.
 */
public class LocalReadWriteLock extends ReentrantReadWriteLock {

  @SuppressWarnings("this-escape") // Its constructor reads only a field of the superclass.
  private final Read read = new Read(this);

  @SuppressWarnings("this-escape") // Its constructor reads only fields that are set by now.
  private final Write write = new Write(this);

  public LocalReadWriteLock() {}

  public LocalReadWriteLock(boolean fair) {
    super(fair);
  }

  @Override
  public ReadLock readLock() {
    return read;
  }

  @Override
  public WriteLock writeLock() {
    return write;
  }

  @Override
  public int getReadLockCount() {
    return read.lock.getHoldCount();
  }

  @Override
  public int getReadHoldCount() {
    return read.lock.getHoldCount();
  }

  @Override
  public int getWriteHoldCount() {
    return write.getHoldCount();
  }

  @Override
  public boolean isWriteLocked() {
    return write.isHeldByCurrentThread();
  }

  @Override
  public boolean isWriteLockedByCurrentThread() {
    return write.isHeldByCurrentThread();
  }

  @Override
  public String toString() {
    return "read " + read + ", write " + write;
  }

  private static final class Read extends ReadLock {
    private final LocalLock lock = new LocalLock();

    Read(ReentrantReadWriteLock owner) {
      super(owner);
    }

    @Override
    public void lock() {
      lock.lock();
    }

    @Override
    public void lockInterruptibly() {
      lock.lock();
    }

    @Override
    public boolean tryLock() {
      return lock.tryLock();
    }

    @Override
    public boolean tryLock(long timeout, TimeUnit unit) {
      return lock.tryLock();
    }

    @Override
    public void unlock() {
      lock.unlock();
    }

    @Override
    public Condition newCondition() {
      return lock.newCondition();
    }

    @Override
    public String toString() {
      return lock.toString();
    }
  }

  private static final class Write extends WriteLock {
    private final LocalLock lock = new LocalLock();
    private final LocalLock readLock;

    Write(LocalReadWriteLock owner) {
      super(owner);
      readLock = owner.read.lock;
    }

    private boolean wouldUpgrade() {
      return readLock.isHeldByCurrentThread() && !lock.isHeldByCurrentThread();
    }

    @Override
    public void lock() {
      if (wouldUpgrade()) {
        throw Guard.runtime().deadlockOnUpgrade();
      }
      lock.lock();
    }

    @Override
    public void lockInterruptibly() {
      lock();
    }

    @Override
    public boolean tryLock() {
      if (wouldUpgrade()) {
        Guard.takeLockLine();
        return false;
      }
      return lock.tryLock();
    }

    @Override
    public boolean tryLock(long timeout, TimeUnit unit) {
      return tryLock();
    }

    @Override
    public void unlock() {
      lock.unlock();
    }

    @Override
    public Condition newCondition() {
      return lock.newCondition();
    }

    @Override
    public String toString() {
      return lock.toString();
    }

    @Override
    public int getHoldCount() {
      return lock.getHoldCount();
    }

    @Override
    public boolean isHeldByCurrentThread() {
      return lock.isHeldByCurrentThread();
    }
  }
}
