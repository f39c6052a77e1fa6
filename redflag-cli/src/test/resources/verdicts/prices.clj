;; Pure functions over immutable data.
(ns prices (:gen-class))

(defprotocol Priced (price [this]))
(defrecord Item [cents] Priced (price [_] cents))
(extend-protocol Priced Long (price [n] n) String (price [s] (count s)))

(defmulti tax :kind)
(defmethod tax :food [_] 7)
(defmethod tax :default [_] 19)

(def table {:a 1 :b [1 2 3] 'sym #{"x"} (list 1 2) 3})
(def items (mapv ->Item (range 5)))

(defn work []
  (hash table)
  (.hashCode table)
  (hash (first items))
  (.hashCode (first items))
  (str :a/b 'c/d)
  (+ (reduce + (map (fn [item] (:cents item)) items))
     (reduce + (map price [1 "ab"]))
     (tax {:kind :food})))

(defn -main []
  (println (mapv deref (mapv (fn [_] (future (work))) (range 3))))
  (shutdown-agents))
