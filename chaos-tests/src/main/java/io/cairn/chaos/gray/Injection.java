package io.cairn.chaos.gray;

import io.cairn.chaos.nemesis.InjectedFault;
import io.cairn.localcluster.Await;

/**
 * A gray fault that is in place.
 *
 * @param felt tells, before the healing, whether the fault has had an effect
 */
record Injection(Await.Condition felt, InjectedFault.Healing healing) {}
